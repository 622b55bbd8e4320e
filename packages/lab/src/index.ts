/** @narses/lab measures the protocols and shows them at work. `narses` adds its commands. */
export { registerLab } from "./commands/register.ts";
export * from "./complexity/index.ts";
