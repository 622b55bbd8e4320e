/**
 * Parses a trace into messages, with their senders, receivers and times, and other events. It reads plain lines, so it
 * also works on a saved trace.
 */

export interface Mark {
  readonly at: number;
  readonly who: string;
  readonly kind: "fault" | "execute" | "view" | "client";
  readonly text: string;
}

export interface Arrow {
  readonly sentAt: number;
  readonly arrivedAt: number;
  readonly from: string;
  readonly to: string;
  readonly text: string;
}

export interface ParsedTrace {
  /** The names of the lanes, in display order. */
  readonly lanes: readonly string[];
  readonly arrows: readonly Arrow[];
  readonly marks: readonly Mark[];
}

const LINE = /^\s*([\d.]+) (\S+)\s+(.*)/;
/** The longest time between a send and the arrival that is matched to it, in milliseconds. */
const FLIGHT_MS_MAX = 2_500;

/** Strips the parts that only the sender or the receiver logs, such as counts in brackets and merged votes. */
const matchKey = (text: string): string =>
  text
    .replace(/ \([^)]*\)?/g, "")
    .replace(/, .*/, "")
    .replace(/ by r\d+$/, "")
    .trim();
/** Strips the suffixes of twins and Byzantine replicas. The other replicas know `r2b!` as `r2`. */
const bare = (who: string): string => who.replace(/[ab]?!$/, "");

interface Send {
  readonly at: number;
  readonly who: string;
}

export function readTrace(lines: readonly string[]): ParsedTrace {
  const lanes = new Set<string>();
  const arrows: Arrow[] = [];
  const marks: Mark[] = [];
  const sends = new Map<string, Send[]>();
  for (const line of lines) {
    const match = LINE.exec(line);
    if (match === null) continue;
    const at = Number(match[1]);
    const who = match[2] as string;
    const rest = match[3] as string;
    if (who !== "-") lanes.add(who);
    const body = rest.slice(2);
    if (rest.startsWith("> ")) {
      const key = `${bare(who)} ${matchKey(body.slice(body.indexOf(":") + 1))}`;
      const held = sends.get(key);
      if (held === undefined) sends.set(key, [{ at, who }]);
      else held.push({ at, who });
    } else if (rest.startsWith("< r")) {
      const colon = body.indexOf(":");
      if (colon < 0) continue;
      const text = matchKey(body.slice(colon + 1));
      const from = body.slice(0, colon);
      const candidates = (sends.get(`${from} ${text}`) ?? []).filter(
        (one) => one.at <= at && at - one.at <= FLIGHT_MS_MAX,
      );
      const sent = candidates.at(-1);
      arrows.push({ sentAt: sent?.at ?? at, arrivedAt: at, from: sent?.who ?? from, to: who, text });
    } else if (rest.startsWith("= ")) marks.push({ at, who, kind: "execute", text: body });
    else if (rest.startsWith("* ")) marks.push({ at, who, kind: "view", text: body });
    else if (rest.startsWith("# ")) marks.push({ at, who, kind: "fault", text: body });
    else if (rest.startsWith("@ ")) marks.push({ at, who, kind: "client", text: body });
  }
  const number = (lane: string): number => (lane.startsWith("c") ? 1_000 : 0) + Number(/\d+/.exec(lane)?.[0] ?? 0);
  const known = [...lanes].sort((a, b) => number(a) - number(b) || (a < b ? -1 : 1));
  // If no send was matched, the sender has its bare name. Map that name to its lane, which may have a suffix.
  const laneOf = (who: string): string => (lanes.has(who) ? who : (known.find((lane) => bare(lane) === who) ?? who));
  return { lanes: known, marks, arrows: arrows.map((arrow) => ({ ...arrow, from: laneOf(arrow.from) })) };
}
