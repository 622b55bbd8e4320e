/** Vitest looks for tests only in these folders. */
export const TEST_FOLDERS: readonly string[] = ["packages/*/test", "apps/*/test", "test", "bench"];

export const LONG_TESTS: readonly string[] = TEST_FOLDERS.map((folder) => `${folder}/**/*.long.test.ts`);
