/** Parses JSON that a user typed, and gives advice when it is invalid. */
import { parseExactJson } from "@narses/gateway";
import { usage } from "./failure.ts";

const isWord = (text: string): boolean => /^[\w./:-]+$/.test(text);
/** Suggests valid JSON. A bare word was probably meant as a string. */
const example = (text: string): string => (isWord(text) ? JSON.stringify(text) : '{"type": "add", "amount": 5}');

/** The advice for a command line, where the shell removes quotes. */
export const inShell = (text: string): string => `In a shell, put it in single quotes: '${example(text)}'`;

const atPrompt = (text: string): string =>
  isWord(text) ? `Did you mean ${example(text)}?` : `An example of valid JSON: ${example(text)}`;

/** @throws CommandError USAGE that says what is wrong, and what it should look like. */
export function parseJson(text: string, name: string, advice: (text: string) => string = atPrompt): unknown {
  try {
    return parseExactJson(text);
  } catch (error) {
    const problem = error instanceof Error ? error.message : String(error);
    if (error instanceof RangeError) throw usage(`${name}: ${problem}`, name);
    throw usage(`${name} ${text.slice(0, 80)} is not JSON: ${problem}. ${advice(text)}`, name);
  }
}
