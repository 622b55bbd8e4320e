/** Validates a {@link WhyReport} that arrived over the network, and renders any report as text. */
import * as z from "zod";
import { NarsesError } from "@narses/core";
import { muteText } from "./voters.ts";
import { payerText, type WhyReport } from "./why.ts";
import { bytesText, counted, listed, printable, seconds } from "../base/words.ts";

/** The longest text and the longest list accepted in a report, because the replica may be Byzantine. */
const TEXT_MAX = 4_096;
const ITEMS_MAX = 256;

const text = z.string().max(TEXT_MAX).transform(printable);
const int = z.int();
const list = <T extends z.ZodType>(item: T): z.ZodArray<T> => z.array(item).max(ITEMS_MAX);
// The schema is not strict, because a newer replica may send more fields.
const schema = z.object({
  replica: int,
  cluster: text,
  source: z.enum(["live", "vote-log"]),
  halted: text.nullable(),
  headline: text,
  findings: list(text),
  // A report may name several parts of each replica.
  slow: z
    .array(z.object({ part: text, replica: int, text }))
    .max(4 * ITEMS_MAX)
    .exactOptional(),
  turnaround: z.object({ waitMs: z.number(), expectedMs: z.number() }).exactOptional(),
  view: int,
  active: z.boolean(),
  primary: int,
  executedSeq: int,
  stableSeq: int,
  highWatermark: int,
  behind: int,
  openSlots: int,
  slots: list(
    z.object({
      seq: int,
      phase: text,
      digest: text.exactOptional(),
      have: list(int),
      needed: int,
      missing: list(z.object({ replica: int, reason: text })),
    }),
  ),
  timer: z.object({ name: text, view: int, inMs: z.number() }).nullable(),
  peers: list(
    z.object({
      replica: int,
      connected: z.boolean(),
      problem: text.nullable(),
      executedSeq: int.nullable(),
      lag: int.nullable(),
      silentMs: z.number().nullable(),
      queuedBytes: z.number(),
      dropped: z.number(),
      mute: text.exactOptional(),
      clockAheadMs: z.number().exactOptional(),
      copied: z.boolean().exactOptional(),
      saysCopied: z.boolean().exactOptional(),
    }),
  ),
  waiting: z.object({
    bundles: int,
    bytes: z.number(),
    oldestMs: z.number().nullable(),
    clients: list(z.object({ client: text, bundles: int, oldestMs: z.number() })),
  }),
  shares: z
    .object({
      bundles: int,
      payers: list(z.object({ client: text, bundles: int, owesMs: z.number(), oldestMs: z.number() })),
    })
    .exactOptional(),
  rejections: list(
    z.object({
      from: int.exactOptional(),
      message: text,
      code: text,
      verdict: z.enum(["ignore", "misbehaviour"]),
      detail: text,
      count: int,
      ageMs: z.number(),
    }),
  ),
  problems: list(
    z.object({
      level: z.enum(["warn", "error"]),
      code: text.exactOptional(),
      message: text,
      count: int,
      ageMs: z.number(),
    }),
  ),
});

/**
 * Parses a replica's answer to the control call `why`. The replica is not trusted, so the sizes of texts and lists are
 * limited, and control characters are replaced.
 * @throws NarsesError CALL_FAILED if the answer is not a report.
 */
export function parseWhyReport(value: unknown): WhyReport {
  const parsed = schema.safeParse(value);
  if (!parsed.success)
    throw new NarsesError("CALL_FAILED", `the answer to "why" is not a report: ${z.prettifyError(parsed.error)}`);
  return parsed.data;
}

/** Renders the report as text, most important first. Empty sections are left out. */
export function renderWhy(report: WhyReport): string {
  const { source, findings } = report;
  const unreadable = source === "vote-log" && report.halted !== null;
  const shown = report.slots.length;
  const more = findings.slice(1).map((finding) => `  - ${finding}`);
  const slow = (report.slow ?? []).map((part) => `  - ${part.text}`);
  const sections = [
    report.headline,
    section("What this replica finds slow", slow),
    section(
      unreadable ? "According to the readable part of the log, it would be waiting for" : "Also waiting for",
      more,
    ),
    section(unreadable ? "State, according to the readable part of the log" : "State", state(report)),
    section(
      `Open slots (${shown < report.openSlots ? `the lowest ${shown} of ` : ""}${report.openSlots})`,
      slots(report),
    ),
    source === "live" ? section("Peers", peers(report)) : "",
    section("Pending requests", waiting(report)),
    section("Clients that wait for their share of the time", shares(report)),
    section("Messages rejected recently", rejections(report)),
    section("Recent warnings and errors", problems(report)),
  ];
  return sections.filter((part) => part !== "").join("\n\n");
}

const section = (title: string, lines: readonly string[]): string =>
  lines.length === 0 ? "" : `${title}\n${lines.join("\n")}`;

function state({
  view,
  active,
  primary,
  executedSeq,
  stableSeq,
  highWatermark,
  behind,
  timer,
  turnaround,
  replica,
}: WhyReport): readonly string[] {
  const who = primary === replica ? "this replica" : `replica ${primary}`;
  const lines = [
    `  view        ${view}${active ? "" : " (not active: a view change is under way)"}, primary is ${who}`,
    `  executed    slot ${executedSeq}${behind > 0 ? `, ${counted(behind, "slot")} behind` : ""}`,
    `  watermarks  ${stableSeq} (stable checkpoint) to ${highWatermark}`,
  ];
  if (turnaround !== undefined && turnaround.waitMs > 0) {
    const { waitMs, expectedMs } = turnaround;
    lines.push(`  turnaround  waits ${seconds(waitMs)} for the primary, and expects up to ${seconds(expectedMs)}`);
  }
  if (timer !== null) {
    const what =
      timer.name === "request"
        ? `leaves view ${timer.view} (requests not executed in time)`
        : `gives up on view ${timer.view}`;
    lines.push(`  timer       in ${seconds(timer.inMs)} this replica ${what}`);
  }
  return lines;
}

const slots = ({ slots: open }: WhyReport): readonly string[] =>
  open.map(({ seq, phase, have, needed, missing, digest }) => {
    const votes =
      needed === 0 ? "" : `  has ${have.length} of ${needed}${have.length === 0 ? "" : ` from ${listed(have)}`}`;
    const absent = missing.length === 0 ? "" : `, missing ${listed(missing.map(({ replica }) => replica))}`;
    return `  ${seq}  ${phase}${votes}${absent}${digest === undefined ? "" : `  batch ${digest.slice(0, 12)}…`}`;
  });

const peers = ({ peers: all }: WhyReport): readonly string[] =>
  all.map(({ replica, connected, problem, executedSeq, lag, silentMs, queuedBytes, dropped, mute }) => {
    const last = silentMs === null ? "" : `, last heard ${seconds(silentMs)} ago`;
    if (!connected) return `  ${replica}  down       ${problem ?? "not connected"}${last}`;
    const parts = [
      executedSeq === null ? "has not reported its progress yet" : `executed slot ${executedSeq}${lagText(lag)}`,
    ];
    if (mute !== undefined) parts.push(`it ${muteText(mute)}`);
    if (silentMs !== null) parts.push(`heard ${seconds(silentMs)} ago`);
    if (queuedBytes > 0) parts.push(`${bytesText(queuedBytes)} queued for it`);
    if (dropped > 0) parts.push(`${counted(dropped, "frame")} to it dropped`);
    return `  ${replica}  connected  ${parts.join(", ")}`;
  });

function lagText(lag: number | null): string {
  if (lag === null || lag === 0) return "";
  return lag > 0 ? ` (${lag} behind this one)` : ` (${-lag} ahead of this one)`;
}

function waiting({ waiting: w }: WhyReport): readonly string[] {
  if (w.bundles === 0) return [];
  const oldest = w.oldestMs === null ? "" : `, the oldest for ${seconds(w.oldestMs)}`;
  const clients = w.clients.map(
    ({ client, bundles, oldestMs }) =>
      `  client ${client.slice(0, 12)}…  ${counted(bundles, "bundle")}, the oldest for ${seconds(oldestMs)}`,
  );
  return [`  ${counted(w.bundles, "bundle")}, ${bytesText(w.bytes)}${oldest}`, ...clients];
}

const shares = (report: WhyReport): readonly string[] =>
  (report.shares?.payers ?? []).map(
    ({ client, bundles, owesMs, oldestMs }) =>
      `  ${payerText(client)}  owes ${seconds(owesMs)}; ${counted(bundles, "bundle")}, the oldest for ${seconds(oldestMs)}`,
  );

const times = (count: number): string => (count === 1 ? "" : ` ×${count}`);

/** Duplicate, late and unsolicited messages come with every retransmission, so the page only counts them. */
const HARMLESS: ReadonlySet<string> = new Set(["DUPLICATE", "VIEW_OLD", "SEQ_BELOW_WINDOW", "UNSOLICITED"]);

function rejections({ rejections: all }: WhyReport): readonly string[] {
  const lines = all
    .filter(({ code }) => !HARMLESS.has(code))
    .map(({ from, message, code, verdict, detail, count, ageMs }) => {
      const who = from === undefined ? "a client" : `replica ${from}`;
      return `  ${seconds(ageMs)} ago  ${message} from ${who}: ${code}${verdict === "misbehaviour" ? " (misbehaviour)" : ""}${times(count)}: ${detail}`;
    });
  const harmless = all.reduce((sum, { code, count }) => sum + (HARMLESS.has(code) ? count : 0), 0);
  return harmless === 0 || lines.length === 0
    ? lines
    : [
        ...lines,
        `  and ${counted(harmless, "message")} that came twice or too late, which is normal with retransmission`,
      ];
}

const problems = ({ problems: all }: WhyReport): readonly string[] =>
  all.map(
    ({ level, code, message, count, ageMs }) =>
      `  ${seconds(ageMs)} ago  ${level}${code === undefined ? "" : ` ${code}`}${times(count)}: ${message}`,
  );
