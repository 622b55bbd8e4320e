/** Tests which keys get tables, and that the optional addon gives the verdicts of the rule with and without one. */
import { fromHex, NarsesError } from "@narses/core";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { loadAddon, loadDalek } from "../src/dalek.ts";
import { strict } from "../src/ed25519.ts";
import { backends } from "../src/index.ts";
import { KEY_TABLES_MAX, KeyTables, TABLE_AFTER_SIGNATURES } from "../src/key-tables.ts";
import { noble } from "../src/noble.ts";
import { followsRule } from "../src/probe.ts";
import type { RawBackend } from "../src/raw.ts";
import { EDGE_CASES, flipped } from "./edge-cases.ts";
import { RFC8032 } from "./vectors/rfc8032.ts";
import { SPECCHECK } from "./vectors/speccheck.ts";

describe("the tables of keys", () => {
  function keysOf(count: number) {
    const tables = new KeyTables();
    return Array.from({ length: count }, () => {
      const seen = { hasTable: false, builds: 0 };
      const verify = tables.verifier({
        verify: (_message, signature) => signature.length > 0,
        buildTable: () => Object.assign(seen, { hasTable: true, builds: seen.builds + 1 }),
        dropTable: () => (seen.hasTable = false),
      });
      const sign = (times: number, isGood = true) => {
        for (let i = 0; i < times; i++) verify(new Uint8Array(), new Uint8Array(Number(isGood)));
      };
      return Object.assign(seen, { sign });
    });
  }

  it("go only to keys with enough good signatures", () => {
    const [key] = keysOf(1);
    key!.sign(10 * TABLE_AFTER_SIGNATURES, false);
    key!.sign(TABLE_AFTER_SIGNATURES - 1);
    expect(key!.builds).toBe(0);
    key!.sign(10 * TABLE_AFTER_SIGNATURES);
    expect(key!.builds).toBe(1);
  });

  it("are bounded, stay with busy keys, and leave silent ones", () => {
    const keys = keysOf(KEY_TABLES_MAX + 10);
    for (let round = 0; round < 4 * TABLE_AFTER_SIGNATURES; round++) for (const key of keys) key.sign(1);
    expect(keys.reduce((sum, { builds }) => sum + builds, 0)).toBe(KEY_TABLES_MAX);
    keys.at(-1)!.sign(2 * TABLE_AFTER_SIGNATURES);
    expect(keys.at(-1)!.hasTable).toBe(true);
    expect(keys.filter(({ hasTable }) => hasTable)).toHaveLength(KEY_TABLES_MAX);
  });
});

const addon = loadAddon();
const isRequired = process.env["NARSES_ADDON"] === "required";
if (addon === undefined)
  process.stderr.write("skipped: the signature addon is not built; `pnpm run addon` builds it\n");

describe.runIf(addon !== undefined || isRequired)("the addon", () => {
  const withTables: RawBackend = {
    ...noble,
    verifier({ bytes }) {
      const key = new addon!.Key(bytes);
      key.buildTable();
      return (message, signature) => key.verify(message, signature);
    },
  };

  function verdictOf(raw: RawBackend, publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array) {
    try {
      return strict(raw).verifyingKey(publicKey).verify(message, signature);
    } catch (error) {
      if (error instanceof NarsesError) return error.code;
      throw error;
    }
  }

  it("is the default backend, and passes the probe with tables too", () => {
    expect(backends()[0]?.name).toBe("curve25519-dalek");
    expect(followsRule(withTables)).toBe(true);
  });

  it("judges all vectors like the portable backend when it has a table", () => {
    const asBytes = (value: string | Uint8Array) => (typeof value === "string" ? fromHex(value) : value);
    const edges = EDGE_CASES.map((edge) => ({ ...edge, publicKey: edge.key.encoding }));
    for (const { publicKey, message, signature } of [...RFC8032, ...SPECCHECK, ...edges]) {
      const parts = [asBytes(publicKey), asBytes(message), asBytes(signature)] as const;
      expect(verdictOf(withTables, ...parts)).toBe(verdictOf(noble, ...parts));
    }
  });

  it("accepts good signatures and refuses altered ones, before and after a key gets its table", async () => {
    const signer = backends()[1]!;
    const dalek = strict(loadDalek(noble)!);
    const keys = [1, 2, 3].map((byte) => signer.signingKeyFromSeed(new Uint8Array(32).fill(byte)));
    const property = fc.property(
      fc.constantFrom(...keys),
      fc.uint8Array({ maxLength: 300 }),
      fc.nat(511),
      (key, message, bit) => {
        const signature = key.sign(message);
        const { verify } = dalek.verifyingKey(key.publicKey);
        expect([verify(message, signature), verify(message, flipped(signature, bit))]).toEqual([true, false]);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 12 * TABLE_AFTER_SIGNATURES });
  });
});
