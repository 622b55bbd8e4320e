/** A rules file of this release cannot see its machine, with or without the guard. */
import { createHash } from "node:crypto";
import { realpathSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { guardDeterminism } from "@narses/execution";
import { encodePayload } from "../../wire/src/index.ts";
import { expect, test } from "vitest";
import { linkZod } from "../../../test/support/rules-project.ts";
import { Random } from "../../wire/test/support/mutate.ts";
import { createDate } from "../src/sealed/date.ts";
import { context, project, returning } from "./project.ts";

const IMPORTS = `import crypto, { createHash, randomUUID } from "node:crypto"; import util from "node:util";
  import assert from "node:assert"; import { EventEmitter } from "node:events"; import { Buffer as Imported } from "node:buffer";
  const { now } = Date; const Kept = Date;`;

/** Builds one file, whose operation is the position of an expression. */
async function rulesOf(expressions: readonly string[]) {
  const app = await project({
    "app.ts": returning(`[${expressions.map((each) => `() => ${each}`).join()}][op]()`, IMPORTS),
  }).load();
  return { app, run: (expression: string) => app.apply(expressions.indexOf(expression), context) };
}

const FORBIDDEN: Readonly<Record<string, string>> = {
  "now()": "Date.now is not deterministic: use `time`",
  "new Kept()": "new Date() is not",
  "Date()": "Date() is not",
  "new (new Date(0).constructor)()": "new Date() is not",
  "globalThis.Date.now()": "Date.now is not",
  "performance.now()": "performance.now is not",
  "process.hrtime.bigint()": "process.hrtime.bigint is not",
  "Temporal.Now.instant()": "Temporal.Now.instant is not",
  "Math.random()": "use `random()`",
  "randomUUID()": "use `random()`",
  "globalThis.crypto.getRandomValues(new Uint8Array(1))": "use `random()`",
  'crypto.generateKeyPairSync("ed25519")': "crypto.generateKeyPairSync is not",
  'createHash("sm3")': "the hash sm3",
  "util.inspect({})": "util.inspect is not",
  "new Intl.NumberFormat()": "Intl.NumberFormat is not",
  "setTimeout(() => 0)": "synchronous",
  '"a".localeCompare?.("b")': "Compare with `<`",
  '[1234.5][["to", "Locale", "String"].join("")]()': "number.toLocaleString is not",
  "new Date(0).toLocaleDateString()": "date.toLocaleDateString is not",
  'Function("n", "return n.toLocaleString()")(1)': "number.toLocaleString is not",
  'new Function("return Date.now()")()': "Date.now is not",
  'new TextDecoder("latin1")': "Use UTF-8",
  'Buffer.from("\\u04301", "hex")': "not ASCII",
  'Imported.alloc(4).write("\\u0430WJj", "base64")': "not ASCII",
  'createHash("sha256").update("\\u04301", "hex")': "not ASCII",
};

test("each forbidden call fails without the guard, and the guard names its line", async () => {
  const { app, run } = await rulesOf(Object.keys(FORBIDDEN));
  for (const [position, [expression, message]] of Object.entries(FORBIDDEN).entries()) {
    expect.soft(() => run(expression), expression).toThrow(message);
    expect
      .soft(() => guardDeterminism(app).apply(position, context), expression)
      .toThrow(/not deterministic.*app\.ts:\d/);
  }
});

const ANSWERS: Readonly<Record<string, unknown>> = {
  '[new URL("HTTP://bücher.example/a/../x?b=1").href, URL.canParse("http://[::1]")]': [
    "http://xn--bcher-kva.example/x?b=1",
    true,
  ],
  '[Buffer.from("011g", "hex").length, Buffer.of(0xe2, 0x82).toString(), Buffer.alloc(8).readBigUint64BE() === 0n]': [
    1,
    "\ufffd",
    true,
  ],
  '[Date.name, Function("a", "b", "return a + b")(1, 2), (() => 0) instanceof Function]': ["Date", 3, true],
  'new Date(new Date("2026-10-25T01:30:45.123Z").setSeconds(0, 0)).toISOString()': "2026-10-25T01:30:00.000Z",
  '["2026-13-01", "2026-02-30", "1 May 2020", "2026-01-01 10:00"].map((text) => String(Date.parse(text)))':
    Array(4).fill("NaN"),
  '[new Date(2030, 0, 2, 3).toJSON(), new Date("2030-01-02T03:00").getTime() % 1e8]': [
    "2030-01-02T03:00:00.000Z",
    Date.UTC(2030, 0, 2, 3) % 1e8,
  ],
  "{ try { Buffer.alloc(1).fill(1, undefined, -1); } catch (error) { return error.name; } }": "RangeError",
  "`${new Date(0)}`": "Thu Jan 01 1970 00:00:00 GMT+0000",
  "structuredClone(new Map([[0, { at: new Date(0) }]])).get(0).at instanceof Date": true,
  'new Error("x").stack': "Error: x",
  "{ try { null.x; } catch (error) { return error.stack.includes(' at '); } }": false,
  '{ try { JSON.parse("{"); } catch (error) { return error.message; } }': "the text is not valid JSON",
  "[typeof navigator, typeof global.navigator, globalThis.Math === Math]": ["undefined", "undefined", true],
  'Buffer.from(Buffer.of(251, 255).toString("base64url"), "base64url").toString("hex")': "fbff",
  '[Buffer.isBuffer(createHash("sha256").digest()), Buffer.of(1).equals(Uint8Array.of(1))]': [true, true],
  'createHash("sha256").update("é").digest("base64url")': createHash("sha256").update("é").digest("base64url"),
  "[assert(true), assert.strict.equal(1, 1), new EventEmitter().emit('none')].at(-1)": false,
  "[Object.groupBy([1, 2], (n) => n % 2)[1], new Set([1]).union(new Set([2])).size, Uint8Array.fromHex('ff')[0]]": [
    [1],
    2,
    255,
  ],
  '({ toLocaleString: () => "own" }).toLocaleString()': "own",
};

test("each allowed call gives its answer, also under the guard", async () => {
  const { app, run } = await rulesOf(Object.keys(ANSWERS));
  for (const [position, [expression, answer]] of Object.entries(ANSWERS).entries())
    expect
      .soft([run(expression), guardDeterminism(app).apply(position, context)], expression)
      .toEqual([answer, answer]);
});

test("the environment is empty, a date has no encoding, and other code keeps its locale", async () => {
  const { app, run } = await rulesOf(["process.env.PATH", "new Date(0)", "Buffer.of(1, 2)"]);
  expect(run("process.env.PATH")).toBeUndefined();
  expect(() => guardDeterminism(app).apply(0, context)).toThrow("process.env");
  expect(() => encodePayload(run("new Date(0)"))).toThrow("payload");
  expect(encodePayload(run("Buffer.of(1, 2)"))).toEqual(encodePayload(Uint8Array.of(1, 2)));
  const calling = await project({ "app.ts": returning("op()") }).load();
  expect(calling.apply(() => (1_234).toLocaleString("en-US"), context)).toBe("1,234");
});

test("an error that leaves the rules keeps its trace for the log", async () => {
  const { run } = await rulesOf(["null.x"]);
  expect(() => run("null.x")).toThrow(expect.objectContaining({ stack: expect.stringContaining("v1.cjs") }));
});

test("the guard hears of a caught call, a promise and a long list after its first calls too", async () => {
  const expressions = [
    "0",
    "{ try { now(); } catch {} }",
    "void Promise.resolve()",
    "Math.max(...Array(5_000).fill(0))",
  ];
  const guarded = guardDeterminism((await rulesOf(expressions)).app);
  const apply = (position: number, times = 1) => Array.from({ length: times }, () => guarded.apply(position, context));
  apply(0, 100);
  expect(() => apply(1)).toThrow("Date.now");
  expect(() => apply(2)).toThrow("a promise");
  expect(() => apply(3, 31)).toThrow("Math.max");
});

test("a date reads back each of its texts, and agrees with Node on every text that has a zone", () => {
  const Sealed = createDate();
  const random = new Random(1);
  for (let i = 0; i < 5_000; i++) {
    const ms = (random.next(2 ** 32) - 2 ** 31) * random.pick([1, 1_000, 4_000_000]) + random.next(1_000);
    const date = new Sealed(ms);
    const whole = Math.floor(ms / 1_000) * 1_000;
    expect([date.toISOString(), date.toUTCString(), date.toString()].map(Sealed.parse)).toEqual([ms, whole, whole]);
    const zoned = date.toISOString().replace("Z", random.pick(["+05:45", "-23:59", "Z"]));
    expect(Sealed.parse(zoned), zoned).toBe(Date.parse(zoned));
  }
});

test("Luxon, date-fns, decimal.js and zod work under the guard", async () => {
  const imports = `import { DateTime, Settings } from "luxon"; import { addMonths, format, parseISO, startOfWeek } from "date-fns";
    import Decimal from "decimal.js"; import * as z from "zod";
    Settings.defaultLocale = "en-US"; Settings.defaultZone = "utc"; Settings.now = () => 0;`;
  const body = `[
    DateTime.fromISO(op).plus({ months: 1 }).toFormat("yyyy-MM-dd HH:mm"), format(startOfWeek(addMonths(parseISO(op), 1)), "EEE d MMM yyyy xxx"),
    new Decimal("0.1").plus("0.2").pow("1.5").toFixed(8), z.iso.datetime({ local: true }).pipe(z.coerce.date()).parse(op).getHours(),
    z.ipv6().parse("::1"), z.url().parse("https://a.example"),
  ]`;
  const { directory, build, load } = project({ "app.ts": returning(body, imports) });
  linkZod(directory);
  for (const name of ["luxon", "date-fns", "decimal.js"])
    symlinkSync(
      realpathSync(join(import.meta.dirname, "../node_modules", name)),
      join(directory, "node_modules", name),
      "junction",
    );
  expect((await build()).warnings.filter((warning) => warning.includes("while it loads"))).toEqual([]);
  expect(guardDeterminism(await load()).apply("2027-01-31T09:30:00", context)).toEqual([
    "2027-02-28 09:30",
    "Sun 28 Feb 2027 +00:00",
    "0.16431677",
    9,
    "::1",
    "https://a.example",
  ]);
});
