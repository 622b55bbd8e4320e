/** Checks that a cluster can take a whole snapshot, before the import writes anything. */
import { CommandError, count, EXIT, type Connection } from "@narses/cli";
import { GRANTS_QUESTION, type GrantsAnswer } from "@narses/coordination/machine";
import { AUTH_STATUS_KEY } from "../state-machine/accounts.ts";
import type { Meta } from "../state-machine/index.ts";

interface Needs {
  readonly path: string;
  /** The size of all keys and values. */
  readonly bytes: number;
  readonly hasAccounts: boolean;
}

function checkQuota({ quotaBytes }: Meta, { path, bytes }: Needs): void {
  if (bytes <= quotaBytes) return;
  const problem = `${path} holds ${count(bytes)} bytes of keys and values, but the quota is ${count(quotaBytes)}`;
  const advice = "raise it with `grants plan --quota-bytes`, or run `init` with a larger --quota-backend-bytes";
  throw new CommandError("NO_SPACE", EXIT.refused, `${problem}; ${advice}`);
}

function checkRights({ grants }: Partial<GrantsAnswer>, publicKey: string, { path, hasAccounts }: Needs): void {
  if (grants === undefined || grants.parties.length === 0) return;
  const party = grants.parties.find(({ keys }) => keys.includes(publicKey));
  const needed = hasAccounts ? ["import", "users"] : ["import"];
  const missing = needed.filter((right) => party?.rights.includes(right) !== true);
  if (missing.length === 0) return;
  const problem = `the key ${publicKey} lacks rights that the import of ${path} needs: ${missing.join(", ")}`;
  const options = missing.map((right) => `--right ${party?.name}=${right}`).join(" ");
  const advice =
    party === undefined ? "pass the key of a party with --key" : `propose them with \`grants plan FILE ${options}\``;
  throw new CommandError("PERMISSION_DENIED", EXIT.refused, `${problem}; ${advice}`, { missing });
}

/** @throws CommandError NO_SPACE, PERMISSION_DENIED or NOT_EMPTY. */
export async function checkTarget({ client, publicKey }: Connection, needs: Needs, signal: AbortSignal): Promise<void> {
  const { result, seq } = await client.query(null, { signal });
  const meta = result as Meta;
  checkQuota(meta, needs);
  const answer = await client.query(GRANTS_QUESTION, { signal });
  checkRights(answer.result as Partial<GrantsAnswer>, publicKey, needs);

  // The replicas refuse a store with keys, and the users of an interrupted import are its own.
  if (!needs.hasAccounts || meta.revision > 1 || meta.importing !== null) return;
  const { present } = await client.read(AUTH_STATUS_KEY, { atLeastSeq: seq, signal });
  if (!present) return;
  const problem = `users or roles have been added to the cluster, and would mix with those of ${needs.path}`;
  throw new CommandError("NOT_EMPTY", EXIT.refused, `${problem}; import it into a new cluster`);
}
