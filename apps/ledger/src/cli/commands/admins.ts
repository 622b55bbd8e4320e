/** `admins set` shares the admin rights among the parties, and replaces lost admin keys. */
import { existsSync } from "node:fs";
import { approversOf } from "@narses/client";
import { loadMember } from "@narses/host";
import { NarsesError } from "narses";
import {
  addClusterOptions,
  CommandError,
  examples,
  EXIT,
  integerOption,
  Option,
  plural,
  usage,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Runner,
} from "@narses/cli";
import { ADMINS_NAMED_MAX } from "../../state-machine/limits.ts";
import type { SetAdmins } from "../../state-machine/operations.ts";
import { pendingOperation, submitApproval } from "../administer.ts";
import { requireRules, withConnection } from "../connection.ts";

interface Flags extends ClientFlags {
  readonly admin?: readonly string[];
  readonly pending?: string;
  readonly approvals?: number;
}

async function readAdmin(text: string): Promise<SetAdmins["admins"][number]> {
  if (/^[0-9a-f]{64}$/.test(text)) return { publicKey: text };
  if (!existsSync(text))
    throw usage(`--admin ${JSON.stringify(text)} is neither a public key of 64 hex digits nor a member.json`, "admin");
  const { adminKey, name } = await loadMember(text);
  return { publicKey: adminKey, name };
}

function explainUnlisted(error: unknown): never {
  if (!(error instanceof NarsesError) || error.data["field"] !== "clientKeys") throw error;
  const advice = `narses-ledger cluster plan admit.json --admit ${String(error.data["publicKey"])}`;
  const text = `only listed keys may submit to this cluster. Use a newer cluster file, or admit the key first: ${advice}`;
  throw new CommandError(error.code, EXIT.setup, text, error.data);
}

async function set({ output, signal }: CommandContext, _args: unknown, flags: Flags): Promise<undefined> {
  if (flags.admin === undefined && flags.pending === undefined)
    throw usage("name each admin with --admin, or a pending proposal with --pending", "admin");
  // All parties must submit the same operation, in whatever order they name the admins.
  const named = await Promise.all((flags.admin ?? []).map(readAdmin));
  named.sort((a, b) => (a.publicKey < b.publicKey ? -1 : 1));
  await withConnection(
    flags,
    { signal, note: output.note, acceptsReplicaKey: true },
    async ({ ledger, epochs, publicKey }) => {
      await requireRules(ledger, 3, "admins set");
      const { result: current } = await ledger.ask({ type: "approvals" });
      const { cluster } = epochs.current;
      const { admins, needed } =
        flags.pending === undefined
          ? { admins: named, needed: flags.approvals ?? Math.max(current.needed, cluster.f + 1) }
          : await pendingOperation(ledger, "admins.set", flags.pending);
      if (needed <= cluster.f)
        output.note(
          `warning: ${cluster.f} of the parties may be faulty, and that is enough to approve any admin operation`,
        );
      for (const admin of admins) {
        if (cluster.clients === "listed" && !cluster.clientKeys.includes(admin.publicKey))
          output.note(
            `warning: this admin cannot submit until a plan admits it: cluster plan FILE --admit ${admin.publicKey}`,
          );
      }
      const approvers = approversOf(cluster);
      if (approvers.keys.includes(publicKey))
        output.note(`this key approves reconfigurations, and ${approvers.needed} such keys can replace the admins`);
      const { result, seq } = await submitApproval(ledger, { type: "admins.set", admins, needed });
      const summary = `${needed} of ${plural(admins.length, "admin")} must approve each admin operation (block ${seq})`;
      output.result({ ...result, block: seq }, [summary, ...result.admins.map((key) => `  admin ${key}`)].join("\n"));
    },
  ).catch(explainUnlisted);
  return undefined;
}

export function addAdmins(group: Command, runner: Runner): void {
  const command = group
    .command("set")
    .description(
      "name all admins, and take the role from every other key. The admins approve this, or else the keys that approve a reconfiguration",
    )
    .option(
      "--admin <KEY_OR_FILE>",
      "public key or member.json of an admin; give one for each party",
      (value: string, before: readonly string[] = []) => [...before, value],
    )
    .option(
      "--approvals <N>",
      "admins who must approve from then on (default: as many as now, and at least f + 1)",
      integerOption(1, ADMINS_NAMED_MAX),
    )
    .addOption(
      new Option("--pending <FINGERPRINT>", "approve the proposal that `status` lists with this fingerprint").conflicts(
        ["admin", "approvals"],
      ),
    );
  const line = "narses-ledger admins set --admin a.json --admin b.json --admin c.json --admin d.json";
  runner.run(examples(addClusterOptions(command, { signs: true }), [line, `${line} --key ./acme/replica.key`]), set);
}
