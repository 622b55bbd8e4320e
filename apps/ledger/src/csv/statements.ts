/** Recognises bank statements that the ledger does not read, so that a refusal can name them. */

const STATEMENTS: Readonly<Record<string, RegExp>> = {
  MT940: /^:20:.*[\r\n]+(?::21:.*[\r\n]+)?:25P?:/m,
  OFX: /^\s*(?:OFXHEADER:|(?:<\?xml[^>]*>\s*)?<(?:\?OFX\s|OFX>))/,
};

/** Returns why the file cannot be imported, if it is such a statement. */
export function statementProblem(text: string): string | undefined {
  const start = text.slice(0, 1_000);
  const [name] = Object.entries(STATEMENTS).find(([, pattern]) => pattern.test(start)) ?? [];
  return name && `the file is ${name}, a bank's statement; export it as CSV and read that with --guess`;
}
