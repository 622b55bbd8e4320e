/** `grants`: shows the parties' rights and the quota, and changes them with the approval of f + 1 replicas. */
import { writeFileSync } from "node:fs";
import { toHex } from "@narses/core";
import { loadHome, loadMember, type MemberFile } from "@narses/host";
import {
  addClusterOptions,
  argument,
  CommandError,
  examples,
  EXIT,
  integerOption,
  Option,
  readPassphrase,
  requireNewFile,
  usage,
  withConnection,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Connection,
  type Runner,
} from "@narses/cli";
import { readJsonFile } from "@narses/storage/input-file";
import { fingerprintOf, signingInput, type Approval, type Electorate } from "../machine/approvals.ts";
import { BACKLOG_VERSION, behavioursOf } from "../machine/behaviours.ts";
import { lifetimesOf, parseGrants, type Grants, type GrantTerms } from "../machine/grants.ts";
import { OLD_RULES, pendingIn, powersOf } from "../machine/notices.ts";
import { GRANTS_QUESTION, type GrantsAnswer } from "../machine/service-machine.ts";
import { addGrantOptions, checked, extendParties, repeated, type GrantFlags } from "./grant-options.ts";
import type { Service } from "./service.ts";

interface Flags extends ClientFlags, GrantFlags {
  readonly member?: readonly string[];
  readonly replaceKeys?: readonly string[];
  readonly quotaBytes?: number;
  readonly home: string;
}

/** One run of a subcommand, with the grants in force. */
interface Run extends CommandContext, GrantsAnswer {
  readonly connection: Connection;
  readonly flags: Flags;
  readonly program: string;
  readonly terms: GrantTerms;
}

type Args = readonly (string | undefined)[];

function electorateOf({ epochs }: Connection): Electorate {
  const { f, replicas } = epochs.current.cluster;
  return { id: epochs.clusterId, f, replicaKeys: replicas.map(({ publicKey }) => publicKey) };
}

/** Another party wrote the proposal, so control characters and invisible ones are shown as escapes. */
const visible = (text: string): string =>
  text.replace(/[\p{C}\p{Zl}\p{Zp}]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);

const linesOf = (grants: Grants, terms: GrantTerms): readonly string[] => [
  `the quota is ${grants.quotaBytes} bytes`,
  ...grants.parties.flatMap(({ name, keys }) => keys.map((key) => `${name} has the key ${key}`)),
  ...powersOf(grants.parties, terms).map(({ text }) => text),
];

/** Marks what differs from the grants in force, because a swapped key is easy to miss. */
function grantsText(grants: Grants, inForce: Grants, terms: GrantTerms): string {
  const before = new Set(linesOf(inForce, terms));
  const after = new Set(linesOf(grants, terms));
  const lines = [
    `Change ${grants.number} has the fingerprint ${fingerprintOf(grants)}.`,
    ...[...after].map((line) => `${before.has(line) ? " " : "+"} ${line}`),
    ...[...before].filter((line) => !after.has(line)).map((line) => `- ${line}`),
    ...(grants.repair === undefined ? [] : [`! this change ${terms.repair?.describe(grants.repair)}`]),
  ];
  return lines.map(visible).join("\n");
}

/** A larger proposal is refused. */
const PROPOSAL_FILE_BYTES_MAX = 1 << 20;

function readProposal(file: string, terms: GrantTerms): Grants {
  const json = readJsonFile(file, PROPOSAL_FILE_BYTES_MAX, (problem) => usage(`${file}: ${problem}`, "grant"));
  return checked(file, () => parseGrants(json, terms));
}

function show({ output, connection, grants, ballot, power, program, terms }: Run, [file]: Args): void {
  const shown = file === undefined ? grants : readProposal(file, terms);
  const pending = pendingIn(ballot, electorateOf(connection), program);
  const lines = [grantsText(shown, grants, terms), ...pending.map(({ text }) => `pending: ${text}`)];
  if (power !== undefined) lines.push(`warning: ${power}`);
  output.result({ ...shown, fingerprint: fingerprintOf(shown), pending, power }, lines.join("\n"));
}

/** A member chooses its own name, so a name alone must not hand it the prefixes of an existing party. */
async function membersOf({ member = [], replaceKeys = [] }: Flags, { parties }: Grants): Promise<MemberFile[]> {
  const isKnown = ({ name }: MemberFile): boolean => parties.some((party) => party.name === name);
  const joining = await Promise.all(member.map(loadMember));
  const taken = joining.find(isKnown);
  if (taken !== undefined) {
    const advice = "to give its prefixes and rights to the keys of this file, pass it with --replace-keys";
    throw usage(`a party is already named ${taken.name}; ${advice}`, "member");
  }
  const replacing = await Promise.all(replaceKeys.map(loadMember));
  const unknown = replacing.find((own) => !isKnown(own));
  if (unknown !== undefined) throw usage(`no party is named ${unknown.name}; add it with --member`, "replace-keys");
  return [...joining, ...replacing];
}

async function plan(
  { output, connection, flags, grants, program, terms }: Run,
  args: Args,
  repair?: string,
): Promise<void> {
  const file = argument(args, 0);
  const members = await membersOf(flags, grants);
  const draft = {
    number: grants.number + 1,
    quotaBytes: flags.quotaBytes ?? grants.quotaBytes,
    parties: extendParties(grants.parties, members, flags, terms),
    repair,
  };
  if (draft.parties.length === 0 && flags.quotaBytes === undefined && repair === undefined) {
    const problem = "the cluster has no grants, and does not know the names and keys of its parties";
    const advice = `pass each party's member.json with --member, and each gets ${terms.ownPrefixOf("NAME")}`;
    throw usage(`${problem}; ${advice}`, "member");
  }
  const proposal = checked("the proposal", () => parseGrants(draft, terms));
  const { appVersion: version = 1 } = connection.epochs.current.cluster;
  if (lifetimesOf(proposal.parties).length > 0 && !behavioursOf({ version }).knowsLifetimes) {
    const problem = `--lifetimes needs version ${BACKLOG_VERSION} of the rules`;
    throw new CommandError("APP_VERSION", EXIT.setup, `${problem}; run \`${program} cluster plan FILE --upgrade\``);
  }
  requireNewFile(file);
  writeFileSync(file, `${JSON.stringify(proposal, undefined, 2)}\n`, { flag: "wx", flush: true });
  const lines = [
    grantsText(proposal, grants, terms),
    `${file} is written, and you may edit it. Send it to the parties. Each of them runs:`,
    `  ${program} grants show ${file}`,
    `  ${program} grants approve ${file} --home HOME`,
  ];
  output.result({ file, ...proposal, fingerprint: fingerprintOf(proposal) }, lines.join("\n"));
}

/** Returns whether the proposal has taken effect. */
async function vote({ connection, ballot, flags, signal }: Run, proposal: Grants | null): Promise<boolean> {
  const { signingKey } = await loadHome(flags.home, readPassphrase(flags.passphraseFile));
  const choice = { replica: toHex(signingKey.publicKey), proposal };
  const signature = signingKey.sign(signingInput(ballot, electorateOf(connection), choice));
  const approval: Approval = { type: "approve-grants", ...choice, signature };
  return (await connection.client.submit(approval, { signal })).result === true;
}

async function approve(run: Run, args: Args): Promise<void> {
  const { output, grants, terms } = run;
  const file = argument(args, 0);
  const proposal = readProposal(file, terms);
  const fingerprint = fingerprintOf(proposal);
  const wasInForce = fingerprint === fingerprintOf(grants);
  if (!wasInForce && proposal.number !== grants.number + 1)
    throw usage(
      `${file} is change ${proposal.number}, but the next is ${grants.number + 1}; run \`grants plan\` again`,
      "file",
    );
  if (wasInForce && proposal.repair !== undefined)
    output.note(
      `change ${grants.number} took effect earlier, and its repair does not run again; use \`grants plan\` for another`,
    );
  const isInForce = wasInForce || (await vote(run, proposal));
  const outcome = isInForce
    ? "These grants are in force."
    : "Your approval is recorded, and more replicas must approve. `grants withdraw` takes it back.";
  output.result({ fingerprint, isInForce }, `${grantsText(proposal, grants, terms)}\n${outcome}`);
}

async function withdraw(run: Run): Promise<void> {
  await vote(run, null);
  const { number } = run.grants;
  run.output.result({ number }, `This replica now approves no proposal. Change ${number} stays in force.`);
}

export function addGrants(parent: Command, runner: Runner, service: Service, terms: GrantTerms): void {
  const { name: program, repairOption } = service;
  const add = (syntax: string, text: string, example: string, act: (run: Run, args: Args) => unknown): Command => {
    const command = addClusterOptions(parent.command(syntax).description(text), { signs: true });
    examples(command, [`${program} grants ${example} --dir ./acme`]);
    runner.run(command, (context, args, flags: Flags) =>
      withConnection(flags, { signal: context.signal, note: context.output.note }, async (connection) => {
        const { result } = await connection.client.query(GRANTS_QUESTION, { signal: context.signal });
        const { grants, ballot, ...rest } = result as Partial<GrantsAnswer>;
        if (grants === undefined || ballot === undefined) throw new CommandError("APP_VERSION", EXIT.setup, OLD_RULES);
        await act({ ...context, ...rest, grants, ballot, connection, flags, program, terms }, args);
        return undefined;
      }),
    );
    return command;
  };
  add("show [FILE]", "show the grants in force or those of a proposal, and the pending approvals", "show", show);
  const repairing = repairOption && new Option(repairOption.flags, repairOption.description);
  const planning: Command = add(
    "plan <FILE>",
    "write a proposal that extends the grants in force",
    `plan grants.json --right acme=${Object.keys(terms.rights)[0]}`,
    async (run, args) => {
      const given = repairing && (planning.getOptionValue(repairing.attributeName()) as string | undefined);
      await plan(run, args, given && (await (repairOption?.read?.(given) ?? given)));
    },
  );
  addGrantOptions(planning, terms)
    .option("--member <FILE>", "add the party of this member.json; may be repeated", repeated)
    .option("--replace-keys <FILE>", "replace a party's keys by those of this member.json; may be repeated", repeated)
    .option("--quota-bytes <BYTES>", "set the quota", integerOption(1, Number.MAX_SAFE_INTEGER));
  if (repairing !== undefined) planning.addOption(repairing);
  const home = ["--home <DIR>", "home directory of your replica, whose key signs"] as const;
  add(
    "approve <FILE>",
    "approve a proposal; f + 1 replicas put it in force",
    "approve grants.json --home ./acme",
    approve,
  ).requiredOption(...home);
  add("withdraw", "take back your pending approval", "withdraw --home ./acme", withdraw).requiredOption(...home);
}
