import { CommandError, EXIT } from "@narses/core";

/** Returns the error for an application that cannot be built or loaded. */
export const refusal = (message: string): CommandError => new CommandError("APP_INVALID", EXIT.setup, message);
