import { silentLogger } from "@narses/runtime";
import { expect, test, vi } from "vitest";
import { closeAll } from "../src/start/close-all.ts";

test("every resource is closed in reverse order, and each failure is logged and not thrown", async () => {
  const resources = new AsyncDisposableStack();
  for (const name of ["lock", "log", "state"]) resources.defer(() => Promise.reject(new RangeError(name)));
  const warn = vi.fn<(fields: unknown) => void>();
  await closeAll(resources, { ...silentLogger, warn });
  expect(warn.mock.calls.map(([fields]) => /lock|log|state/.exec(JSON.stringify(fields))?.[0])).toEqual([
    "state",
    "log",
    "lock",
  ]);
});
