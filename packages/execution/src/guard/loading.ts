/**
 * Finds what a module takes from its machine while it loads, such as a collator or the current time. The traps around
 * each call cannot see that, because the module keeps the value.
 */
import { observeMachine } from "./traps.ts";

interface LoadFinding {
  readonly api: string;
  readonly why: string;
  /** The code that has made the call. Lines and columns count from 1. */
  readonly caller: { readonly file: string; readonly line: number; readonly column: number };
}

/** The most findings that are kept while modules load. Later ones are dropped. */
const FINDINGS_MAX = 64;
/** The guard's own frames on the stack of a finding. */
const TRAP_FRAMES = 3;

/** Returns the first frame outside the guard. The guard's own frames are those before the first trap. */
function callerOf(): LoadFinding["caller"] | undefined {
  const { prepareStackTrace, stackTraceLimit } = Error;
  try {
    Error.stackTraceLimit = 12;
    Error.prepareStackTrace = (_error, frames) => frames;
    const frames = new Error("a probe").stack as unknown as readonly NodeJS.CallSite[];
    const fileOf = (frame: NodeJS.CallSite | undefined): string => frame?.getScriptNameOrSourceURL() ?? "";
    // The frames are this function, the note, and then the trap, which a bundler may have put into other files.
    const own = new Set(frames.slice(0, TRAP_FRAMES).map(fileOf));
    const frame = frames.find((each) => fileOf(each) !== "" && !own.has(fileOf(each)));
    return frame && { file: fileOf(frame), line: frame.getLineNumber() ?? 1, column: frame.getColumnNumber() ?? 1 };
  } finally {
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
}

/** Other code, such as Yarn's loader, runs while a module is imported. Only the calls from the user's own files count. */
const isOwnFile = (file: string): boolean => !/^node:|[\\/](node_modules|dist)[\\/]|[\\/]\.pnp\./.test(file);

/** Waits for `load`, and reports each finding as a warning. */
export async function watchLoading<T>(load: () => Promise<T>, warn: (text: string) => void): Promise<T> {
  const findings = new Map<string, LoadFinding>();
  const restore = observeMachine((api, why) => {
    const caller = callerOf();
    if (caller === undefined || !isOwnFile(caller.file) || findings.size >= FINDINGS_MAX) return;
    findings.set(`${api} ${caller.file} ${caller.line}`, { api, why, caller });
  });
  try {
    return await load();
  } finally {
    restore();
    for (const { api, why, caller } of findings.values()) warn(`${caller.file} uses ${api} while it loads: ${why}`);
  }
}
