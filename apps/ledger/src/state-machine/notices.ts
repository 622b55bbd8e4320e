/** Tells all parties what is pending in the ledger, and what some of them can do without the others. */
import type { AppMembership, AppReader, Notice } from "narses/client";
import { surplusAdmins } from "./admins.ts";
import { approvalCommand, hasInvisible } from "./approval-command.ts";
import { openApprovals } from "./decisions.ts";
import type { PayloadDigest } from "./digest.ts";
import { ACCOUNTS_MAX, MEMBERS_MAX } from "./limits.ts";
import { idOf } from "./matters.ts";
import { describeOperation } from "./operations.ts";
import {
  adminListOf,
  approvalsOf,
  assetCodes,
  countersOf,
  grantsOf,
  memberOf,
  requireAsset,
  type Asset,
} from "./records.ts";
import { RULES, rulesIn } from "./rules.ts";

export interface NoticeContext {
  readonly store: AppReader;
  readonly time: number;
  readonly membership: AppMembership;
  /** The application version in force. */
  readonly version?: number;
}

export const SWITCH_RULES = "narses-ledger cluster plan upgrade.json --upgrade";
const NAME_ADMINS = "narses-ledger admins set, with one key or member.json for each party";

/** A replica cuts a notice after this many characters, which would change a command at its end. */
const NOTICE_LENGTH_MAX = 1_000;
/** A command must leave this much of a notice for who approved what. */
const SUMMARY_LENGTH_MIN = 150;

const timeText = (ms: number): string => `${new Date(ms).toISOString().slice(0, 16).replace("T", " ")} UTC`;
const assetsOf = (store: AppReader): readonly Asset[] => assetCodes(store).map((code) => requireAsset(store, code));

function keysText(store: AppReader, ...keys: readonly string[]): string {
  const texts = keys.map((key) => {
    const name = memberOf(store, key)?.name ?? "";
    return name === "" ? `key ${key.slice(0, 16)}…` : `${JSON.stringify(name)} (${key.slice(0, 16)}…)`;
  });
  return texts.join(", ");
}

/** Ends with the command, or with the way to get it. Only the summary is ever shortened. */
function approvalText(summary: string, deadline: string, command: string | undefined): string {
  const endingWith = (advice: string): string => `. ${deadline}. ${advice}`;
  let ending = endingWith(`To approve it too, run: ${command}`);
  if (command === undefined)
    ending = endingWith("No command can repeat it. Read it with: narses-ledger approvals show");
  else if (hasInvisible(command) || ending.length > NOTICE_LENGTH_MAX - SUMMARY_LENGTH_MIN)
    ending = endingWith(
      "Its command is too long or has invisible characters. Get it with: narses-ledger approvals show",
    );
  const room = NOTICE_LENGTH_MAX - ending.length;
  return (summary.length > room ? `${summary.slice(0, room - 1).replace(/\p{Cs}$/u, "")}…` : summary) + ending;
}

function* pending(context: NoticeContext, digestOf: PayloadDigest): Generator<string> {
  const { store, version = RULES } = context;
  const { needed, lowered } = approvalsOf(store);
  if (lowered !== undefined)
    yield `the number of approvals drops to ${lowered.needed} at ${timeText(lowered.at)}, because one admin asked. ` +
      `Any admin can object with: narses-ledger approvals set ${needed}`;
  for (const { code, issuer, successor } of assetsOf(store)) {
    if (successor === undefined) continue;
    yield `${keysText(store, successor.issuer)} becomes the issuer of ${code} at ${timeText(successor.at)}. ` +
      `The issuer can object with: narses-ledger asset issuer ${code} ${issuer}`;
  }
  const rules = rulesIn({ store, version });
  for (const { operation, by, expires } of openApprovals(context))
    yield approvalText(
      `${keysText(store, ...by)} approved: ${describeOperation(operation)}`,
      `Approval ${idOf(operation, digestOf)} waits for others until ${timeText(expires)}`,
      approvalCommand(operation, { rules, needed }, digestOf),
    );
}

function* warnings({ store, membership, version = RULES }: NoticeContext): Generator<string> {
  const rules = rulesIn({ store, version });
  if (rules < 3)
    yield `the ledger follows rules ${rules}, under which one admin can take control alone, at the latest after 7 days. ` +
      `Once every replica runs this release, plan, sign and apply: ${SWITCH_RULES}`;
  else if (approvalsOf(store).needed > 1 && adminListOf(store) === undefined)
    yield `the admins were never named together, so one party may hold several admin keys. Run ${NAME_ADMINS}`;
  if (rules === 3)
    yield `the ledger follows rules ${rules}, under which any member can take any free account name, and a stolen key's ` +
      `reservations outlive it. Once every replica runs this release, plan, sign and apply: ${SWITCH_RULES}`;
  if (rules >= 4 && countersOf(store).admins > 1 && grantsOf(store).length === 0)
    yield "the ledger has several admins but no grants, so one party can open an account under the name of another, " +
      "and keep what is paid to it. Give each party its prefixes with narses-ledger grants plan";
  const surplus = surplusAdmins(store, membership);
  if (surplus.length > 0)
    yield `the approvals of ${keysText(store, ...surplus)} do not count, because there are more admins than replicas. ` +
      `Remove the keys that they replace, or run ${NAME_ADMINS}`;
}

function* powers({ store, membership }: NoticeContext): Generator<Omit<Notice, "kind">> {
  const { needed } = approvalsOf(store);
  const { admins } = countersOf(store);
  const list = adminListOf(store);
  const who = admins === 1 ? "the only admin" : `any ${needed} of the ${admins} admins`;
  const secondKeys = Math.max(0, admins - surplusAdmins(store, membership).length - membership.n);
  const sentences = [
    `${who} can take or freeze any account, grant any overdraft, change members and admins, and replace an issuer`,
    ...(secondKeys > 0 && needed > 1
      ? ["There are more admins than replicas, so one party may hold several keys"]
      : []),
    `To share these rights when parties join or leave, run ${NAME_ADMINS}`,
    ...(list === undefined ? [] : [`The admins are ${keysText(store, ...list.keys.slice(0, 64))}`]),
  ];
  yield { text: sentences.join(". "), parties: Math.max(1, needed - secondKeys) };

  const { keys, needed: signers } = membership.approvers;
  yield {
    text: `at present, ${signers} of the ${keys.length} keys that approve a reconfiguration can replace all admins`,
    parties: signers,
  };
  const assets = assetsOf(store);
  for (const issuer of new Set(assets.map((asset) => asset.issuer))) {
    const codes = assets.filter((asset) => asset.issuer === issuer).map(({ code }) => code);
    yield {
      text: `the issuer ${keysText(store, issuer)} alone can create any amount of ${codes.join(", ")}, or hand that right on`,
    };
  }
}

/** Each of these tables is announced once half of it is used. */
function* fillingTables({ store, version = RULES }: NoticeContext): Generator<Notice> {
  const { members, accounts } = countersOf(store);
  if (2 * members >= MEMBERS_MAX)
    yield {
      kind: "warning",
      text:
        rulesIn({ store, version }) >= 6
          ? `the ledger has ${members} of its ${MEMBERS_MAX} members. Take the roles from keys that are no longer used`
          : `the ledger has known ${members} keys, and takes no new one after ${MEMBERS_MAX}. A removed key keeps its place ` +
            `until rules 6 are in force: ${SWITCH_RULES}`,
      limit: { name: "ledger-keys", used: members, max: MEMBERS_MAX },
    };
  if (2 * accounts >= ACCOUNTS_MAX && grantsOf(store).length === 0)
    yield {
      kind: "warning",
      text: `the ledger has ${accounts} of its ${ACCOUNTS_MAX} accounts. Give each party a quota of its own with narses-ledger grants plan`,
      limit: { name: "ledger-accounts", used: accounts, max: ACCOUNTS_MAX },
    };
}

export function noticesOf(context: NoticeContext, digestOf: PayloadDigest): readonly Notice[] {
  return [
    ...[...warnings(context)].map((text): Notice => ({ kind: "warning", text })),
    ...fillingTables(context),
    ...[...powers(context)].map((power): Notice => ({ kind: "power", ...power })),
    ...[...pending(context, digestOf)].map((text): Notice => ({ kind: "pending", text })),
  ];
}
