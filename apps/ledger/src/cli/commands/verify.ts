/**
 * `verify` offers the generic verification commands with the ledger's descriptions of operations, and adds `verify
 * page`.
 */
import { writeFileSync } from "node:fs";
import {
  addVerifyCommands,
  argument,
  examples,
  EXIT,
  requireNewFile,
  type Command,
  type CommandContext,
  type Exit,
  type Runner,
} from "@narses/cli";
import { accountIn } from "../../client/proven-account.ts";
import { replayedFrom } from "../../receipts/replay.ts";
import { buildVerifyPage } from "../../receipts/verify-page.ts";
import { describeOperation, type LedgerOperation } from "../../state-machine/operations.ts";
import { readOperation } from "../../state-machine/schemas.ts";
import { PRODUCT } from "../product.ts";

function ledgerOperation(operation: unknown): LedgerOperation | undefined {
  try {
    return readOperation(operation);
  } catch {
    return undefined;
  }
}

function describe(operation: unknown): readonly (readonly [string, string])[] | undefined {
  const op = ledgerOperation(operation);
  if (op === undefined) return undefined;
  return [
    ["operation", describeOperation(op)],
    ...("reference" in op && op.reference !== undefined ? [["reference", op.reference] as const] : []),
    ...("memo" in op && op.memo !== undefined ? [["memo", op.memo] as const] : []),
    ...("idempotencyKey" in op ? [["key", op.idempotencyKey] as const] : []),
  ];
}

function isFiledUnder(operation: unknown, id: string): boolean {
  const op = ledgerOperation(operation);
  return op?.type === "transfer" && op.idempotencyKey.endsWith(`:${id}`);
}

async function page({ output }: CommandContext, args: readonly (string | undefined)[]): Promise<Exit> {
  const file = argument(args, 0);
  requireNewFile(file);
  const html = await buildVerifyPage();
  writeFileSync(file, html, { flag: "wx", flush: true });
  output.result(
    { file, bytes: html.length },
    `${file}: open it in a browser and drop cluster.json and receipts on it; it needs no network and can contact nobody`,
  );
  return EXIT.ok;
}

export function addVerify(verify: Command, runner: Runner): void {
  addVerifyCommands(verify, runner, { ...PRODUCT, describe, isFiledUnder, replayedFrom, entryIn: accountIn });
  const pageCommand = verify
    .command("page <FILE>")
    .description("write a self-contained web page on which anybody can verify receipts, offline");
  runner.run(examples(pageCommand, [`${PRODUCT.name} verify page verify.html`]), page);
}
