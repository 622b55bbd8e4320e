/** Writes the command line with which a further admin approves a pending operation. No result depends on it. */
import { assertNever } from "narses/client";
import { DECIMALS_MAX, parseAmount } from "../amount.ts";
import type { PayloadDigest } from "./digest.ts";
import { fingerprintOf } from "./matters.ts";
import type { AdminOperation } from "./operations.ts";

/** A reader cannot see these characters, or cannot tell them from a plain space. */
const INVISIBLE = /(?:(?! )[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}])+/gu;

export const hasInvisible = (text: string): boolean => text.search(INVISIBLE) >= 0;

const quoted = (text: string): string => (/^[\w.:@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

/** The equals sign keeps a value such as --json from being read as an option. */
const option = (flag: string, value: string | undefined): string =>
  value === undefined ? "" : ` ${flag}=${quoted(value)}`;

/** The schemas allow no character in an id, a code or a key that a shell interprets, and no dash at the start. */
function argumentsOf(op: AdminOperation, digestOf: PayloadDigest): string {
  switch (op.type) {
    case "account.create":
      return `account create ${op.id} --owner ${op.owner}${option("--name", op.name)}`;
    case "account.overdraft":
      return `account overdraft ${op.id} --asset ${op.asset}${option("--limit", op.limit)}`;
    case "account.freeze":
      return `account ${op.frozen ? "freeze" : "unfreeze"} ${op.id}${option("--memo", op.memo)}`;
    case "account.owner":
      return `account owner ${op.id} ${op.owner}`;
    case "asset.create":
      return `asset create ${op.code} --decimals ${op.decimals} --issuer ${op.issuer}${option("--name", op.name)}`;
    case "asset.issuer":
      return `asset issuer ${op.code} ${op.issuer}`;
    case "member.set":
      return `member set ${op.publicKey}${op.roles.map((role) => ` --role ${role}`).join("")}${option("--name", op.name)}`;
    case "approvals.set":
      return `approvals set ${op.needed}`;
    case "strict.set":
      return "upgrade --strict";
    // The first admin made these two from files, which the reader may not have.
    case "admins.set":
      return `admins set --pending ${fingerprintOf(op, digestOf)}`;
    case "grants.set":
      return `grants approve --pending ${fingerprintOf(op, digestOf)}`;
    default:
      return assertNever(op);
  }
}

/**
 * Returns the line for a POSIX shell, without --dir and --key. Returns undefined if no command submits this approval,
 * which happens only if a program has made the first one.
 */
export function approvalCommand(
  op: AdminOperation,
  { rules, needed }: { readonly rules: number; readonly needed: number },
  digestOf: PayloadDigest,
): string | undefined {
  if (op.type === "account.overdraft" && !parseAmount(op.limit, DECIMALS_MAX, { zeroAllowed: true }).ok)
    return undefined;
  // Under rules 2, `approvals set` with a lower number starts the notice period instead.
  if (op.type === "approvals.set" && rules < 3 && op.needed < needed) return undefined;
  return `narses-ledger ${argumentsOf(op, digestOf)}`;
}

/** Lets printf produce the invisible characters of a command, all of which stand within single quotes. */
export function spelledOut(command: string): string {
  return command.replace(INVISIBLE, (characters) => {
    const escapes = [...new TextEncoder().encode(characters)].map((byte) => `\\${byte.toString(8).padStart(3, "0")}`);
    return `'"$(printf '${escapes.join("")}')"'`;
  });
}
