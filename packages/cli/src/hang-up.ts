/** Keeps a server running after SIGHUP, which tools send when they have rotated a log or renewed a certificate. */
import { isatty } from "node:tty";

/** Ignores SIGHUP while `work` runs, unless the terminal to which the process prints has really gone. */
export async function survivingHangUp<T>(work: () => Promise<T>): Promise<T> {
  const terminals = [1, 2].filter(isatty);
  const onHangUp = (): void => {
    if (terminals.every(isatty)) return;
    process.off("SIGHUP", onHangUp);
    process.kill(process.pid, process.platform === "win32" ? "SIGTERM" : "SIGHUP");
  };
  process.on("SIGHUP", onHangUp);
  try {
    return await work();
  } finally {
    process.off("SIGHUP", onHangUp);
  }
}
