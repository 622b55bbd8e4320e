/** Parses the prompt commands of `narses dev`, one per line. */
import { parseJson } from "../json-argument.ts";
import { usage } from "../failure.ts";

export type Line =
  | { readonly type: "nothing" | "help" | "status" | "exit" }
  | { readonly type: "submit"; readonly operation: unknown }
  | { readonly type: "query"; readonly question: unknown }
  | { readonly type: "key"; readonly name: string | undefined }
  | { readonly type: "kill" | "start"; readonly replica: number };

export const PROMPT_HELP = `  JSON           submits an operation, such as {"type": "add", "amount": 5}
  ? JSON         asks a question, such as ? {"type": "total"}
  .key alice     signs as alice from now on; any name works, and .key admin switches back
  .status        shows the state of the replicas
  .kill 2        stops replica 2          .start 2    starts it again
  .exit          exits (also Ctrl-D)`;

/** @throws CommandError USAGE that shows the correct form. */
export function readLine(typed: string): Line {
  const text = typed.trim().replace(/^>\s*/, ""); // The line may have been pasted with its prompt.
  if (text === "") return { type: "nothing" };
  if (text.startsWith("?")) return { type: "query", question: parseJson(text.slice(1).trim(), "question") };
  if (!text.startsWith(".")) return { type: "submit", operation: parseJson(text, "operation") };
  const [word = "", argument, ...rest] = text.slice(1).split(/\s+/);
  if ((word === "kill" || word === "start") && rest.length === 0 && /^\d{1,3}$/.test(argument ?? ""))
    return { type: word, replica: Number(argument) };
  if ((word === "help" || word === "status" || word === "exit") && argument === undefined) return { type: word };
  if (word === "key" && rest.length === 0 && /^[\w-]{0,40}$/.test(argument ?? ""))
    return { type: word, name: argument };
  if (word === "key") throw usage(".key takes a name of letters and digits: .key alice", "line");
  if (word === "kill" || word === "start") throw usage(`.${word} takes the number of a replica: .${word} 2`, "line");
  throw usage(
    `there is no command ${text.slice(0, 40)}; the commands are .help, .key NAME, .status, .kill N, .start N, .exit`,
    "line",
  );
}
