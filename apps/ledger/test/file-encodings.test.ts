/** Tests how the bytes of a payment file become text. */
import { describe, expect, it } from "vitest";
import { guessMapping } from "../src/csv/guess.ts";
import type { PaymentFile } from "../src/csv/payment-table.ts";
import { readPaymentFile } from "../src/files/payment-file.ts";
import { iban, pain001 } from "./pain001-file.ts";

const table = (text: string): string => `id,from,to,amount,asset,reference\nP1,a,b,1.00,EUR,${text}\n`;
const xml = (declared: string, text: string): string =>
  `<?xml version="1.0" encoding="${declared}"?>\n${pain001(iban(1), [{ to: iban(2), amount: "1.00", text }])}`;
const latin1 = (text: string): Buffer => Buffer.from(text, "latin1");
const read = (bytes: Uint8Array, encoding?: string): PaymentFile =>
  readPaymentFile(bytes, { decimals: new Map([["EUR", 2]]), encoding });

describe("the encoding", () => {
  it.each<[string, Buffer, string | undefined, string, string]>([
    ["is UTF-8 by default", Buffer.from(table("AMANHÃ… fÃ¼r")), undefined, "utf-8", "AMANHÃ… fÃ¼r"],
    ["can be named", latin1(table("\xe4\xee 15.01")), "cp1251", "windows-1251", "до 15.01"],
    ["can be named as UTF-16", Buffer.from(table("für"), "utf16le"), "utf-16le", "utf-16le", "für"],
    ["of a mark beats the named one", Buffer.from(`\uFEFF${table("für")}`), "windows-1252", "utf-8", "für"],
    [
      "can be marked as UTF-16BE",
      Buffer.from(`\uFEFF${table("für")}`, "utf16le").swap16(),
      undefined,
      "utf-16be",
      "für",
    ],
    ["can be declared", latin1(xml("windows-1250", "\xf8")), undefined, "windows-1250", "ř"],
    ["is the declared one even for valid UTF-8", Buffer.from(xml("ISO-8859-1", "ü")), undefined, "windows-1252", "Ã¼"],
    ["that is named beats the declared one", Buffer.from(xml("ISO-8859-1", "ü")), "utf-8", "utf-8", "ü"],
  ])("%s", (_, bytes, given, encoding, reference) => {
    expect(read(bytes, given)).toMatchObject({ encoding, problems: [], payments: [{ reference }] });
  });

  it.each<[string, Buffer, number]>([
    ["a code page", latin1(table("für")), 2],
    ["a code page far down", latin1(table(`x${"\n".repeat(100_000)}P2,a,b,1.00,EUR,für`)), 100_002],
    ["a character that is cut off at the end", Buffer.from(table("ü")).subarray(0, -2), 2],
    ["UTF-16 without a mark", Buffer.from(table("x"), "utf16le"), 1],
    ["an unknown declaration", Buffer.from(xml("klingon", "x")), 1],
  ])("is asked for in a file with %s", (_, bytes, line) => {
    const reason = expect.stringContaining("--encoding") as string;
    expect(read(bytes)).toMatchObject({ needsEncoding: true, payments: [], problems: [{ line, reason }] });
    expect(guessMapping(bytes)).toEqual({ line, problem: reason });
  });

  it("is not asked for if a byte order mark would override the answer", () => {
    const file = read(Buffer.from(`\uFEFF${table("x")}`, "utf16le").subarray(0, -1));
    expect(file.problems).toMatchObject([{ line: 2, reason: expect.stringContaining("not UTF-16LE") as string }]);
    expect(file.needsEncoding).toBeUndefined();
  });
});
