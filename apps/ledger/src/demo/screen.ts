/**
 * The demo's progress display. A terminal gets a few lines that update in place, and other outputs get one line per
 * event.
 */
import type { Output, Stream } from "@narses/cli";

const REDRAW_MS = 100;

export interface Screen {
  /** Prints a permanent line. */
  print(text: string): void;
  /** Shows lines that update in place. If the output is not a terminal, `milestone` lines are printed instead. */
  show(lines: readonly string[]): void;
  milestone(text: string): void;
  /** Erases the updating lines. */
  clear(): void;
}

export function createScreen(stream: Stream, options: { readonly live: boolean }): Screen {
  let drawn = 0;
  let lines: readonly string[] = [];
  let last = 0;
  const erase = (): void => {
    if (drawn > 0) stream.write(`\u001b[${drawn}A\u001b[0J`);
    drawn = 0;
  };
  const draw = (): void => {
    erase();
    const width = (stream.columns ?? 100) - 1;
    for (const line of lines) stream.write(`${line.slice(0, width)}\n`);
    drawn = lines.length;
    last = performance.now();
  };
  return {
    print: (text) => {
      erase();
      stream.write(`${text}\n`);
      if (lines.length > 0) draw();
    },
    show: (next) => {
      if (!options.live) return;
      lines = next;
      if (performance.now() - last >= REDRAW_MS) draw();
    },
    milestone: (text) => {
      if (!options.live) stream.write(`${text}\n`);
    },
    clear: () => {
      erase();
      lines = [];
    },
  };
}

/** Returns the prefix of a permanent line, which is the number of seconds since the demo began. */
export const stamp = (output: Output, startedMs: number): string =>
  output.style("dim", `${((performance.now() - startedMs) / 1_000).toFixed(1).padStart(5)} s `);
