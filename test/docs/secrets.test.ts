/** Checks what the manual promises of its example with sealed values. */
import { generateIdentity, identityToRecipient } from "age-encryption";
import { createTestBench, testKey } from "narses/testing";
import { expect, test } from "vitest";
import { app } from "../../apps/docs/examples/secrets/app.ts";
import { open, seal } from "../../apps/docs/examples/secrets/seal.ts";

const TEXT = "the premium is 12,000";

async function shared() {
  const identities = {
    acme: await generateIdentity(),
    birch: await generateIdentity(),
    cedar: await generateIdentity(),
  };
  const genesis: Record<string, object> = {};
  for (const [party, identity] of Object.entries(identities))
    genesis[party] = { publicKey: testKey(party), recipient: await identityToRecipient(identity) };
  const bench = await createTestBench(app, { genesis });
  const recipients = ["acme", "birch"].map((party) => bench.query({ type: "recipient", party }, { as: "acme" }) ?? "");
  const sealed = new Uint8Array(await seal(TEXT, { writer: "acme", id: "offer" }, recipients));
  const read = (id: string, as: keyof typeof identities): Promise<string> => {
    const row = bench.query({ type: "secret", id }, { as }) ?? expect.unreachable();
    return open(row.sealed, { writer: row.writer, id }, identities[as]);
  };
  return { sealed, read, share: (id: string, as: string) => bench.apply({ type: "share", id, sealed }, { as }) };
}

test("only the recipients can open a value, and the state lacks its text", async () => {
  const { sealed, read, share } = await shared();
  share("offer", "acme");
  expect([await read("offer", "acme"), await read("offer", "birch")]).toEqual([TEXT, TEXT]);
  await expect(read("offer", "cedar")).rejects.toThrow("no identity matched");
  expect(Buffer.from(sealed).includes(TEXT)).toBe(false);
});

test.for([
  ["another row", "copy", "acme"],
  ["the same row of another writer", "offer", "cedar"],
] as const)("a ciphertext does not open in %s", async ([, id, writer]) => {
  const { read, share } = await shared();
  share(id, writer);
  await expect(read(id, "birch")).rejects.toThrow("was not sealed for that row");
});
