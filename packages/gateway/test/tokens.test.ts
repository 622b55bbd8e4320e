/** Tests the formats of token files, tickets, and the pool of the tokens' signers. */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { namedTestKey } from "@narses/crypto";
import { expect, onTestFinished, test, vi } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { createSignerPool, GATEWAY_SIGNERS_MAX } from "../src/http/signer-pool.ts";
import { hashOf, ticketOf } from "../src/listen/tickets.ts";
import { parseSingleToken, parseTokens, readTokens } from "../src/listen/tokens.ts";

const TOKEN = "0123456789abcdefghijklmn";
const refuse = (problem: string) => new RangeError(problem);

test.each(["", "\n# made in May", `\r\n${TOKEN}\r\n`, "\noperator alice"])(
  "an admin token that begins with # works as in release 0.3 if %j follows it",
  (rest) => expect(parseSingleToken(`#${TOKEN}${rest}`)?.roleOf(`#${TOKEN}`)).toBe("reader"),
);

test.each([`#${TOKEN}\nreader ${TOKEN}`, `#${TOKEN}\n# reader ${TOKEN}`, `${"#".repeat(30)}\nraeder ${TOKEN}`])(
  "the heading of %j is no token",
  (text) => expect(parseSingleToken(text)).toBeUndefined(),
);

test.each([
  [`writer ${TOKEN} ${TOKEN}`, import.meta.dirname],
  [`writer ${TOKEN} tokens.test.ts`, undefined],
  [`writer ${TOKEN}\nwriter ${TOKEN} tokens.test.ts`, import.meta.dirname],
  [`writer ${TOKEN} user=`, undefined],
  [`writer ${TOKEN} user=${TOKEN}/`, undefined],
  [`writer ${TOKEN} user=ann\nwriter ${TOKEN} user=bob`, undefined],
])("the key or user in %j is refused without showing a token", (text, keysIn) => {
  expect(() => parseTokens(text, refuse, keysIn)).toThrow(RangeError);
  expect(() => parseTokens(text, refuse, keysIn)).not.toThrow(TOKEN);
});

test("a ticket ends at its time and with its token, and cannot be extended", () => {
  const tokens = parseTokens(`reader ${TOKEN}`, refuse);
  const later = Date.now() + 3_600_000;
  expect(tokens.admitsTicket?.(ticketOf(hashOf(TOKEN), later))).toBe(true);
  const expired = ticketOf(hashOf(TOKEN), 1);
  for (const ticket of [expired, expired.replace("1", String(later)), ticketOf(hashOf("removed"), later), TOKEN, ""])
    expect(tokens.admitsTicket?.(ticket)).toBe(false);
});

test("a full pool of signers closes only an idle one, and forgets one that did not connect", async () => {
  const submit = async (done: unknown) => ({ result: await done, seq: 1, receipt: () => "" });
  const shared = { submit, query: submit };
  let [opened, closed] = [0, 0];
  const pool = createSignerPool({
    shared,
    keyOf: (token = "") => namedTestKey(token),
    open: async () =>
      opened++ === 0
        ? Promise.reject(new RangeError())
        : { ...shared, isStopped: () => false, close: async () => void closed++ },
  });
  await expect(pool.query(1, { token: "0" })).rejects.toThrow(RangeError);
  let finish = (_: unknown): void => undefined;
  const done = new Promise((resolve) => (finish = resolve));
  const busy = Array.from({ length: GATEWAY_SIGNERS_MAX }, (_, i) => pool.query(done, { token: String(i) }));
  await expect(pool.query(1, { token: "late" })).rejects.toMatchObject({ status: 503 });
  finish(1);
  await Promise.all(busy);
  await pool.query(1, { token: "late" });
  expect(closed).toBe(1);
});

test("a token ends with its tickets once its line is removed or changed, and all end while the file is gone", () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const path = join(temporaryDirectory(), "tokens");
  const [removed, lowered, kept] = ["1", "2", "3"].map((last) => TOKEN + last) as [string, string, string];
  writeFileSync(path, `reader ${removed}\nwriter ${lowered}\nwriter ${kept}\n`, { mode: 0o600 });
  const tokens = readTokens(path);
  const ticket = ticketOf(hashOf(removed), Date.now() + 3_600_000);
  const admitted = () => [
    ...[removed, lowered, kept].map((token) => tokens.roleOf(token)),
    tokens.admitsTicket?.(ticket),
  ];
  expect(admitted()).toEqual(["reader", "writer", "writer", true]);
  writeFileSync(path, `# reader ${removed}\nreader ${lowered}\nwriter ${kept}\na typo\n`);
  vi.advanceTimersByTime(2_000);
  expect(admitted()).toEqual([undefined, undefined, "writer", false]);
  rmSync(path);
  vi.advanceTimersByTime(2_000);
  expect(tokens.roleOf(kept)).toBeUndefined();
});
