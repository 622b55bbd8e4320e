/** `asset create | list | issuer`, `member set | show`, `upgrade` */
import { visible } from "@narses/admin";
import {
  addClusterOptions,
  addMemberCommands,
  argument,
  CommandError,
  examples,
  EXIT,
  integerOption,
  refusalOf,
  table,
  usage,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Runner,
} from "@narses/cli";
import { PRODUCT } from "../product.ts";
import { ROLES, type Role } from "../../state-machine/operations.ts";
import { administer, submitApproval } from "../administer.ts";
import { requireRules, withLedger } from "../connection.ts";

type Args = readonly (string | undefined)[];

async function createAsset(
  context: CommandContext,
  args: Args,
  flags: ClientFlags & { readonly decimals: number; readonly issuer?: string; readonly name?: string },
): Promise<undefined> {
  return withLedger(context, flags, async ({ ledger, publicKey }) => {
    const operation = {
      type: "asset.create",
      code: argument(args, 0),
      decimals: flags.decimals,
      issuer: flags.issuer,
      name: flags.name,
    } as const;
    const { result, seq } = await ledger.submit(operation).catch((error: unknown) => {
      if (refusalOf(error)?.code !== "APPROVAL_NEEDED") throw error;
      if (flags.issuer !== undefined) return submitApproval(ledger, operation);
      const advice = `each must name the same issuer. To propose your own key, add: --issuer ${publicKey}`;
      const message = `several admins must approve a new asset, and ${advice}`;
      throw new CommandError("APPROVAL_NEEDED", EXIT.refused, message, { field: "issuer" });
    });
    context.output.result(
      { ...result, block: seq },
      result.replayed
        ? `asset ${result.code} already exists with the same settings`
        : `asset ${result.code} with ${result.decimals} decimals created in block ${seq}`,
    );
  });
}

async function replaceIssuer(context: CommandContext, args: Args, flags: ClientFlags): Promise<undefined> {
  return withLedger(context, flags, async ({ ledger }) => {
    const { result, seq } = await administer(ledger, {
      type: "asset.issuer",
      code: argument(args, 0),
      issuer: argument(args, 1),
    });
    const { code, issuer, successor } = result;
    const now = `key ${issuer.slice(0, 16)}…`;
    const later =
      successor === undefined
        ? ""
        : `key ${successor.issuer.slice(0, 16)}… becomes the issuer of ${code} at ` +
          new Date(successor.at).toISOString();
    const text =
      later === ""
        ? `${now} is the issuer of ${code} (block ${seq})`
        : `${later}, unless ${now} objects with: narses-ledger asset issuer ${code} ${issuer}`;
    context.output.result({ ...result, block: seq }, text);
  });
}

async function listAssets(context: CommandContext, _args: Args, flags: ClientFlags): Promise<undefined> {
  return withLedger(context, flags, async ({ ledger }) => {
    const { result } = await ledger.ask({ type: "assets" });
    const rows = result.assets.map((asset) => [
      asset.code,
      String(asset.decimals),
      asset.supply,
      `${asset.issuer.slice(0, 12)}…`,
      asset.name,
    ]);
    context.output.result(
      result,
      table(
        [
          { title: "asset" },
          { title: "decimals", right: true },
          { title: "supply", right: true },
          { title: "issuer" },
          { title: "name" },
        ],
        rows,
      ),
    );
  });
}

async function setMember(
  context: CommandContext,
  args: Args,
  flags: ClientFlags & { readonly role?: readonly string[]; readonly name?: string },
): Promise<undefined> {
  const roles = (flags.role ?? []).map((role): Role => {
    const known = ROLES.find((candidate) => candidate === role);
    if (known === undefined)
      throw usage(`--role ${JSON.stringify(role)} is unknown; use ${ROLES.join(" or ")}`, "role");
    return known;
  });
  return withLedger(context, flags, async ({ ledger, epochs }) => {
    const { result, seq } = await administer(ledger, {
      type: "member.set",
      publicKey: argument(args, 0),
      name: flags.name,
      roles,
    });
    const { clients, clientKeys } = epochs.current.cluster;
    if (roles.length > 0 && clients === "listed" && !clientKeys.includes(result.publicKey))
      context.output.note(
        "this cluster lists its clients, and refuses the key until this plan is signed and applied: " +
          `narses-ledger cluster plan admit.json --admit ${result.publicKey}`,
      );
    context.output.result(
      { ...result, block: seq },
      `key ${result.publicKey.slice(0, 16)}… has ` +
        `${result.roles.length === 0 ? "no role any more" : `the roles ${result.roles.join(", ")}`} (block ${seq})`,
    );
  });
}

async function showMember(context: CommandContext, args: Args, flags: ClientFlags): Promise<undefined> {
  return withLedger(context, flags, async ({ ledger }) => {
    const { result } = await ledger.ask({ type: "member", publicKey: argument(args, 0) });
    const { member, standing } = result;
    const roles =
      member === null ? "not a member" : `${member.name || "unnamed"}: ${member.roles.join(", ") || "no roles"}`;
    const acts = standing?.isActive === true ? "acts" : "does not act";
    const party =
      standing === undefined ? "" : `\nthe key ${acts} for the accounts of party ${visible(standing.party)}`;
    context.output.result(result, roles + party);
  });
}

async function upgrade(context: CommandContext, _args: Args, flags: ClientFlags): Promise<undefined> {
  return withLedger(context, flags, async ({ ledger }) => {
    // Imports need rules 6 too, and the plan that brings them makes the ledger strict anyway.
    await requireRules(ledger, 6, "a strict ledger");
    const { result, seq } = await administer(ledger, { type: "strict.set" });
    const text = result.replayed ? "the ledger is already strict" : `the ledger is strict from block ${seq} on`;
    context.output.result({ ...result, strict: true, block: seq }, text);
  });
}

const collect = (value: string, before: readonly string[] | undefined): readonly string[] => [...(before ?? []), value];

export function addAsset(asset: Command, runner: Runner): void {
  const create = asset
    .command("create <CODE>")
    .description("create an asset (admins only)")
    .requiredOption("--decimals <N>", "digits after the point, 0 to 8", integerOption(0, 8))
    .option("--issuer <PUBLIC_KEY>", "key that may issue and redeem it (default: the signing key)")
    .option("--name <TEXT>", "display name");
  runner.run(
    examples(addClusterOptions(create, { signs: true }), [
      "narses-ledger asset create CZK --decimals 2 --name 'Czech koruna'",
    ]),
    createAsset,
  );
  runner.run(
    examples(
      addClusterOptions(asset.command("list").description("list the assets and their supply"), { signs: true }),
      ["narses-ledger asset list"],
    ),
    listAssets,
  );
  const issuer = asset
    .command("issuer <CODE> <PUBLIC_KEY>")
    .description(
      "replace the key that issues an asset. The issuer can do so at once, and an admin with 7 days' notice. " +
        "To object, the issuer runs this command with its own public key",
    );
  runner.run(
    examples(addClusterOptions(issuer, { signs: true }), ["narses-ledger asset issuer EUR 1f8b…64 hex digits…"]),
    replaceIssuer,
  );
}

export function addMember(member: Command, runner: Runner): void {
  const creating = (): Command | undefined => member.commands.find((command) => command.name() === "new");
  addMemberCommands(member, runner, {
    ...PRODUCT,
    get clientKeyFiles() {
      return creating()?.getOptionValue("manager") === true ? ["manager.key"] : [];
    },
  });
  creating()?.option("--manager", "also create manager.key, which adds and removes the party's keys");
  const set = member
    .command("set <PUBLIC_KEY>")
    .description("set the roles of a key (admins only); without --role, the key loses all its roles")
    .option("--role <ROLE>", `${ROLES.join(" or ")}; may be given twice`, collect)
    .option("--name <TEXT>", "display name");
  runner.run(
    examples(addClusterOptions(set, { signs: true }), [
      "narses-ledger member set 1f8b…64 hex digits… --role member --name 'Banca Aquila'",
    ]),
    setMember,
  );
  runner.run(
    examples(
      addClusterOptions(member.command("show <PUBLIC_KEY>").description("show the roles of a key"), { signs: true }),
      ["narses-ledger member show 1f8b…64 hex digits…"],
    ),
    showMember,
  );
}

export function addUpgrade(command: Command, runner: Runner): void {
  command.option("--strict", "make the ledger strict for good (default)");
  runner.run(examples(addClusterOptions(command, { signs: true }), ["narses-ledger upgrade --strict"]), upgrade);
}
