/** `grants plan | show | approve` gives each party its prefixes and its quota of accounts. */
import { writeFileSync } from "node:fs";
import { loadMember } from "@narses/host";
import { visible } from "@narses/admin";
import {
  addClusterOptions,
  argument,
  CommandError,
  count,
  examples,
  EXIT,
  plural,
  requireNewFile,
  table,
  usage,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Runner,
} from "@narses/cli";
import { readJsonFile } from "@narses/storage/input-file";
import * as z from "zod";
import type { LedgerClient } from "../../client/ledger-client.ts";
import { openReader } from "../../client/reader.ts";
import { parties as partiesSchema, revision as revisionSchema } from "../../state-machine/fields.ts";
import { claimantOf, grantOf, grantsProblem, isIbanPrefix } from "../../state-machine/names.ts";
import type { Party, SetGrants } from "../../state-machine/operations.ts";
import type { GrantsAnswer, PartyAnswer } from "../../state-machine/questions.ts";
import { firstProblem } from "../../state-machine/schemas.ts";
import { administer, pendingOperation } from "../administer.ts";
import { requireRules, rulesOfLedger, withLedger, type Connection } from "../connection.ts";
import {
  addGrantOptions,
  collect,
  needOfSixthRules,
  partyOf,
  withGrants,
  withManagers,
  type GrantFlags,
} from "../grant-options.ts";

type Arguments = readonly (string | undefined)[];

interface ProposalFlags extends ClientFlags {
  readonly pending?: string;
}

interface Conflict {
  readonly id: string;
  readonly owner: string;
  /** The party under whose prefix the account lies. */
  readonly party: string;
}

const CONFLICTS_SHOWN = 50;
/** A larger proposal is refused. */
const PROPOSAL_FILE_BYTES_MAX = 4 << 20;
const PROPOSAL = z.strictObject({ parties: partiesSchema, replaces: revisionSchema.optional() });

function readProposal(file: string): Omit<SetGrants, "type"> {
  const invalid = (problem: string): CommandError =>
    new CommandError(
      "FILE_INVALID",
      EXIT.input,
      `${visible(file)}: ${visible(problem)}; correct the file, or plan again`,
      { file },
    );
  const value = readJsonFile(file, PROPOSAL_FILE_BYTES_MAX, (problem) => invalid(`it ${problem}`));
  const parsed = PROPOSAL.safeParse(value);
  if (!parsed.success) {
    const { field, problem } = firstProblem(parsed.error);
    throw invalid(`${field || "it"} ${problem}`);
  }
  const problem = grantsProblem(parsed.data.parties);
  if (problem !== undefined) throw invalid(`the grants must not ${problem}`);
  return parsed.data;
}

/** Only a strict ledger refuses an older plan, because the scripts of other ledgers may approve one on purpose. */
const isStrict = async (ledger: LedgerClient): Promise<boolean> =>
  (await ledger.ask({ type: "summary" })).result.strict !== undefined;

const rightsOf = (parties: readonly Party[]): readonly string[] =>
  parties.flatMap(({ name, keys, prefixes, accountsMax, manager }) =>
    [
      ...keys.map((key) => `key ${key}`),
      ...(manager === undefined ? [] : [`manager ${manager}`]),
      ...prefixes.map((prefix) => `prefix ${prefix}`),
      `quota ${accountsMax}`,
    ].map((right) => `the ${right} of ${visible(name)}`),
  );

/** A new manager ends the keys that the old one has added, and no file lists those. */
const endedKeys = (before: GrantsAnswer["parties"], after: readonly Party[]): readonly string[] =>
  before.flatMap(({ name, keys, manager, activeKeys = [] }) =>
    after.some((party) => party.name === name && party.manager === manager)
      ? []
      : activeKeys.filter((key) => !keys.includes(key)).map((key) => `the key ${key} of ${visible(name)}`),
  );

/** Reports how a file differs from the grants in force, so that an older one undoes nothing unnoticed. */
async function reportChanges(
  { output }: CommandContext,
  ledger: LedgerClient,
  parties: readonly Party[],
): Promise<Record<"removes" | "adds", readonly string[]>> {
  const { result } = await ledger.ask({ type: "grants" });
  if (parties.some(({ prefixes }) => prefixes.some(isIbanPrefix))) await requireRules(ledger, 5, "a prefix of IBANs");
  const need = needOfSixthRules(parties);
  if (need !== undefined) await requireRules(ledger, 6, need);
  const before = rightsOf(result.parties);
  const after = rightsOf(parties);
  const removes = [...before.filter((right) => !after.includes(right)), ...endedKeys(result.parties, parties)];
  const adds = after.filter((right) => !before.includes(right));
  for (const right of removes) output.note(`warning: this plan removes ${right}`);
  for (const right of adds) output.note(`this plan adds ${right}`);
  return { removes, adds };
}

async function conflictsOf(
  { signal }: CommandContext,
  connection: Connection,
  parties: readonly Party[],
): Promise<readonly Conflict[]> {
  const grants = parties.map(grantOf);
  const conflicts: Conflict[] = [];
  if (grants.length === 0) return conflicts;
  for await (const account of (await openReader(connection, signal)).accounts()) {
    const claimant = account.closed === true ? undefined : claimantOf(grants, account, () => account.party);
    if (claimant !== undefined) conflicts.push({ id: account.id, owner: account.owner, party: claimant.name });
  }
  return conflicts;
}

function describe(parties: readonly (Party & Partial<PartyAnswer>)[], conflicts: readonly Conflict[]): string {
  if (parties.length === 0) return "There are no grants, so any member may open any account.";
  const lines = parties.flatMap(({ name, keys, prefixes, accountsMax, accounts, manager, activeKeys = keys }) => [
    `party ${visible(name)}`,
    `  prefixes  ${prefixes.join(" ") || "none, so it cannot open accounts"}`,
    `  accounts  ${accounts === undefined ? "at most" : `${count(accounts)} of`} ${count(accountsMax)}`,
    ...(manager === undefined ? [] : [`  manager   ${manager}`]),
    ...activeKeys.map((key) => `  key       ${key}`),
  ]);
  if (conflicts.length === 0) return [...lines, "", "No account conflicts with these grants."].join("\n");
  const rows = conflicts.slice(0, CONFLICTS_SHOWN).map(({ id, party, owner }) => [id, visible(party), owner]);
  return [
    ...lines,
    "",
    `Under these grants, ${plural(conflicts.length, "account")} cannot be paid, because the party of the prefix is not the owner:`,
    table([{ title: "account" }, { title: "prefix of" }, { title: "owner" }], rows),
    ...(rows.length < conflicts.length ? ["… --json lists all of them"] : []),
    "The admins resolve each with: narses-ledger account owner ID KEY_OF_THAT_PARTY",
  ].join("\n");
}

async function plan(
  context: CommandContext,
  args: Arguments,
  flags: ClientFlags & GrantFlags & { readonly member?: readonly string[]; readonly manager?: readonly string[] },
): Promise<undefined> {
  const file = argument(args, 0);
  requireNewFile(file);
  const members = await Promise.all((flags.member ?? []).map((path) => loadMember(path)));
  return withLedger(context, flags, async (connection) => {
    const { ledger } = connection;
    const { result } = await ledger.ask({ type: "grants" });
    const replaces = (await isStrict(ledger)) ? result.revision : undefined;
    const current = result.parties.map(({ accounts: _, activeKeys: __, ...party }) => party);
    const rules = members.length === 0 ? 0 : await rulesOfLedger(ledger);
    const joining = members.map((member) => partyOf(member, rules));
    const named = withManagers([...current, ...joining], flags.manager);
    const parties = withGrants(named, flags, joining);
    const conflicts = await conflictsOf(context, connection, parties);
    writeFileSync(file, `${JSON.stringify({ replaces, parties }, null, 2)}\n`, { flag: "wx", flush: true });
    const next = `Wrote ${visible(file)}. Enough admins must now run: narses-ledger grants approve ${visible(file)}`;
    context.output.result({ file, parties, conflicts }, `${describe(parties, conflicts)}\n\n${next}`);
  });
}

/** Reads FILE before any connection is opened, so that a wrong file fails at once. */
function proposalIn(file: string | undefined, { pending }: ProposalFlags): Omit<SetGrants, "type"> | undefined {
  if (file === undefined) return undefined;
  if (pending !== undefined) throw usage("name either a file or --pending, and not both", "pending");
  return readProposal(file);
}

async function show(context: CommandContext, [file]: Arguments, flags: ProposalFlags): Promise<undefined> {
  const written = proposalIn(file, flags);
  return withLedger(context, flags, async (connection) => {
    const { ledger } = connection;
    const proposed =
      flags.pending === undefined ? written : await pendingOperation(ledger, "grants.set", flags.pending);
    const { parties } = proposed ?? (await ledger.ask({ type: "grants" })).result;
    const conflicts = await conflictsOf(context, connection, parties);
    context.output.result({ parties, conflicts }, describe(parties, conflicts));
  });
}

async function approve(context: CommandContext, [file]: Arguments, flags: ProposalFlags): Promise<undefined> {
  const written = proposalIn(file, flags);
  const { pending = "" } = flags;
  if (written === undefined && pending === "") throw usage("name the file of the grants, or pass --pending", "file");
  return withLedger(context, flags, async (connection) => {
    const { ledger } = connection;
    const { parties, replaces: planned } = written ?? (await pendingOperation(ledger, "grants.set", pending));
    const conflicts = await conflictsOf(context, connection, parties);
    context.output.note(describe(parties, conflicts));
    const changes = await reportChanges(context, ledger, parties);
    // A file without a revision can only be a strict ledger's first grants. A pending proposal must stay as it is.
    const replaces = planned ?? (written !== undefined && (await isStrict(ledger)) ? 0 : undefined);
    const { result, seq } = await administer(ledger, { type: "grants.set", parties, replaces });
    context.output.result({ ...result, ...changes, conflicts, block: seq }, `the grants are in force (block ${seq})`);
  });
}

export function addGrants(group: Command, runner: Runner): void {
  const add = (command: Command, example: string): Command =>
    examples(addClusterOptions(command, { signs: true }), [`narses-ledger grants ${example}`]);
  const planning = addGrantOptions(group.command("plan <FILE>"))
    .description("write the grants as they will be to a new file, and list the accounts that conflict with them")
    .option("--member <FILE>", "add the party of this member.json; may be repeated", collect)
    .option(
      "--manager <PARTY=PUBLIC_KEY>",
      "let this new key add and remove the party's keys, which ends those that its last manager added; may be repeated",
      collect,
    );
  runner.run(add(planning, "plan grants.json --member acme.json --grant acme=ACME:"), plan);
  const pending = [
    "--pending <FINGERPRINT>",
    "instead of FILE, the proposal that `status` lists with this fingerprint",
  ] as const;
  const showing = group
    .command("show [FILE]")
    .description("show the grants in force, or those of a file, and their conflicts")
    .option(...pending);
  runner.run(add(showing, "show grants.json"), show);
  const approving = group
    .command("approve [FILE]")
    .description("approve the grants of a file or of a pending proposal (admins only)")
    .option(...pending);
  runner.run(add(approving, "approve grants.json"), approve);
}
