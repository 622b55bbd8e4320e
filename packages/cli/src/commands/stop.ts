/** `stop`: ends the replicas of this machine, however they were started. */
import { readFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { Option, type Command } from "commander";
import type { Holder } from "@narses/host";
import { findStarting } from "../cluster/starting.ts";
import { CommandError, EXIT } from "../failure.ts";
import { examples, integerOption } from "../options.ts";
import { homesIn, peekAtHome, requireHome } from "../locations.ts";
import type { Product } from "../product.ts";
import type { Args, CommandContext, Runner } from "../context.ts";

interface StopFlags {
  readonly home?: string;
  readonly dir?: string;
  readonly timeout: number;
}

interface Running {
  readonly home: string;
  readonly replica: number | null;
  readonly holder: Holder;
}

const POLL_MS = 50;

function homesOf({ home, dir = "." }: StopFlags): readonly string[] {
  if (home !== undefined) {
    requireHome(home);
    return [home];
  }
  const homes = homesIn(dir);
  if (homes.length > 0) return homes;
  const text =
    `${dir} holds no home directory of a replica; pass the directory that \`init\` created with --dir DIR, ` +
    "or one home directory with --home DIR";
  throw new CommandError("CONFIG_INVALID", EXIT.setup, text, { field: "dir", dir });
}

interface Waiting {
  readonly timeout: number;
  readonly deadline: number;
  readonly signal: AbortSignal;
}

/**
 * Returns the replica that runs in a home. It waits for a replica that is still starting.
 * @throws CommandError TIMEOUT if that replica does not open its data directory in time.
 */
async function runningIn(home: string, { timeout, deadline, signal }: Waiting): Promise<Running | undefined> {
  const { findHolder } = await import("@narses/host");
  const { replica, data } = peekAtHome(home);
  for (;;) {
    const pid = findStarting(home);
    const holder = findHolder(data);
    if (holder !== undefined) return { home, replica, holder };
    if (pid === undefined) return undefined;
    if (performance.now() > deadline) {
      const text =
        `process ${pid} runs \`start\` for ${home}, but has not been seen to open its data directory within ` +
        `${timeout} s. It may hang while it loads, or run in a container; kill ${pid} ends it`;
      throw new CommandError("TIMEOUT", EXIT.unreachable, text, { home, pid });
    }
    signal.throwIfAborted();
    await delay(POLL_MS);
  }
}

const nameOf = ({ home, replica, holder }: Running): string =>
  `replica ${replica ?? ""} in ${home} (process ${holder.pid})`.replace("  ", " ");

/** @throws CommandError when the process cannot be identified with certainty or cannot be signalled. */
function terminate(running: Running): void {
  const {
    home,
    holder: { pid, isCertain },
  } = running;
  if (!isCertain) {
    const text =
      `${nameOf(running)} cannot be identified on this system, ` +
      "and its process id may now belong to another program: stop it yourself if it is a replica";
    throw new CommandError("PROCESS_UNCERTAIN", EXIT.setup, text, { home, pid });
  }
  try {
    process.kill(pid, "SIGTERM");
  } catch (error) {
    const { code = "INTERNAL" } = error as NodeJS.ErrnoException;
    if (code === "ESRCH") return; // The process has already exited.
    const text =
      code === "EPERM"
        ? "belongs to another user: run the command as that user"
        : `cannot be stopped: ${String(error)}`;
    throw new CommandError(code, EXIT.setup, `${nameOf(running)} ${text}`, { home, pid });
  }
}

async function untilGone(running: Running, { timeout, deadline, signal }: Waiting): Promise<void> {
  const { home, holder } = running;
  while (holder.runs()) {
    signal.throwIfAborted();
    if (performance.now() > deadline) {
      const text = `${nameOf(running)} still runs after ${timeout} s; kill -9 ${holder.pid} ends it at once`;
      throw new CommandError("TIMEOUT", EXIT.unreachable, text, { home, pid: holder.pid });
    }
    await delay(POLL_MS);
  }
}

/** Returns the systemd service whose main process this is, if there is one. */
function serviceOf(pid: number): string | undefined {
  try {
    const isMain = readFileSync(`/proc/${pid}/environ`, "utf8").split("\0").includes(`SYSTEMD_EXEC_PID=${pid}`);
    return isMain ? /\/([\w.@-]+\.service)$/m.exec(readFileSync(`/proc/${pid}/cgroup`, "utf8"))?.[1] : undefined;
  } catch {
    return undefined;
  }
}

async function stop({ output, signal }: CommandContext, _args: Args, flags: StopFlags): Promise<undefined> {
  const waiting = { timeout: flags.timeout, deadline: performance.now() + flags.timeout * 1_000, signal };
  const signalled = new Set<number>();
  const stopIn = async (home: string): Promise<Running | undefined> => {
    const running = await runningIn(home, waiting);
    if (running === undefined) return undefined;
    const service = serviceOf(running.holder.pid);
    if (service !== undefined)
      output.note(`warning: systemd leaves ${service} down after this. Start it with: sudo systemctl start ${service}`);
    // One process may run several replicas, and a second signal would cut its shutdown short.
    if (!signalled.has(running.holder.pid)) terminate(running);
    signalled.add(running.holder.pid);
    await untilGone(running, waiting);
    return running;
  };
  const outcomes = await Promise.allSettled(homesOf(flags).map(stopIn));
  const stopped = outcomes.flatMap((outcome) => (outcome.status === "fulfilled" ? (outcome.value ?? []) : []));
  const failures = outcomes.flatMap((outcome): unknown[] => (outcome.status === "rejected" ? [outcome.reason] : []));
  const none = `no replica of ${flags.home ?? flags.dir ?? "this directory"} runs on this machine`;
  const value = { stopped: stopped.map(({ home, replica, holder }) => ({ home, replica, pid: holder.pid })) };
  const isIdle = stopped.length + failures.length === 0;
  output.result(value, isIdle ? none : stopped.map((each) => `stopped ${nameOf(each)}`).join("\n"));
  if (failures.length > 0) throw failures[0];
  return undefined;
}

/** Adds the `stop` command, which stops the replicas on this machine and waits until they exit. */
export function registerStop(program: Command, runner: Runner, { name, directory }: Product): void {
  const command = program
    .command("stop")
    .description(
      "stop the replicas that run on this machine, and wait until they exit; they resume when you start them again",
    )
    .option("--home <DIR>", "home directory of the replica to stop")
    .addOption(
      new Option(
        "--dir <DIR>",
        "stop all replicas whose homes are in this directory, as created by `init` (default: the working directory)",
      ).env("NARSES_DIR"),
    )
    .option("--timeout <SECONDS>", "give up after this long", integerOption(1, 86_400), 30);
  runner.run(
    examples(command, [`${name} stop --dir ${directory}`, `${name} stop --home ${directory}/replica-0`]),
    stop,
  );
}
