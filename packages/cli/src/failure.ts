/** The failures of commands. They are defined in `core`, because the libraries below the commands throw them too. */
export { CommandError, EXIT, failureOf, interrupted, refusalOf, usage } from "@narses/core/internal";
export type { Exit, Failure, Refusal } from "@narses/core/internal";
