/** Validates command-line values before anything is sent. */
import { CommandError, EXIT } from "@narses/cli";
import { DECIMALS_MAX, parseAmount } from "../amount.ts";
import { ASSET_CODE_PATTERN } from "../state-machine/operations.ts";

/**
 * Refuses an amount that is invalid for every asset. The ledger checks the number of decimals for the specific asset.
 */
export function checkAmount(text: string, field: string, options: { readonly zeroAllowed?: boolean } = {}): void {
  const parsed = parseAmount(text, DECIMALS_MAX, options);
  if (!parsed.ok)
    throw new CommandError(
      "AMOUNT_INVALID",
      EXIT.usage,
      `${field} ${JSON.stringify(text.slice(0, 48))} ${parsed.problem}`,
      { field },
    );
}

/** Refuses a malformed asset code with the same error code that the ledger would use. */
export function checkAsset(code: string): void {
  if (ASSET_CODE_PATTERN.test(code)) return;
  const upper = code.toUpperCase();
  const advice = ASSET_CODE_PATTERN.test(upper)
    ? `did you mean ${upper}?`
    : "a code has 2 to 12 characters from A-Z 0-9 and starts with a letter";
  throw new CommandError(
    "OPERATION_INVALID",
    EXIT.refused,
    `asset ${JSON.stringify(code.slice(0, 48))} is not a valid asset code; ${advice}`,
    { field: "asset" },
  );
}
