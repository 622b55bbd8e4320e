/** Blocks commit to the text of a refusal, so advice on it is added where a person reads it. */
const OVER_BUDGET = ". Or raise the budget with `cluster plan change.json --set workMax=N`";

/** Returns what to append to the message of a refusal with this code. Most codes need nothing. */
export const adviceOn = (code: string): string => (code === "WORK_EXCEEDED" ? OVER_BUDGET : "");
