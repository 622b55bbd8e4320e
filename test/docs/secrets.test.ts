/** Checks what the manual promises of the sealed notes in its example with logins. */
import { generateIdentity, identityToRecipient } from "age-encryption";
import { signConsent } from "narses/register";
import { createTestBench, testKey, testSigningKey } from "narses/testing";
import { expect, test } from "vitest";
import { app } from "../../apps/docs/examples/users/app.ts";
import { open, seal } from "../../apps/docs/examples/users/seal.ts";

const TEXT = "the premium is 12,000";
const USERS = { alice: "acme", adam: "acme", bob: "birch", carol: "cobalt" } as const;
type User = keyof typeof USERS;
const idOf = (index: number): string => String(index).padStart(36, "0");
const refused = (code: string) => expect.objectContaining({ code });

async function shared() {
  const identities = {
    acme: await generateIdentity(),
    birch: await generateIdentity(),
    cobalt: await generateIdentity(),
  };
  const genesis: Record<string, object> = {};
  for (const [party, identity] of Object.entries(identities)) {
    const keys = ["manager", "login", "gateway"].map((role) => [role, testKey(`${party} ${role}`)]);
    genesis[party] = { ...Object.fromEntries(keys), encryptionKey: await identityToRecipient(identity) };
  }
  const bench = await createTestBench(app, { genesis });
  for (const [name, party] of Object.entries(USERS)) {
    const [as, attempt] = [`${party} login`, "a".repeat(64)];
    const terms = { clusterId: "", party, sponsor: testKey(as), purpose: attempt, until: bench.time + 60_000 };
    const consent = await signConsent(testSigningKey(name), terms);
    bench.apply({ type: "enrolUser", name, role: "user", attempt, consent }, { as });
  }
  const to = ["acme", "birch"];
  const recipients = bench.query({ type: "encryptionKeys", parties: to });
  const sealed = new Uint8Array(await seal(TEXT, { writer: "acme/alice", id: `acme/${idOf(0)}` }, recipients));
  /** Does what the login server of the reader's company does. */
  function read(row: string, reader: User): Promise<string> {
    const party = USERS[reader];
    const found = bench.query({ type: "sealed", row, reader: testKey(reader) }, { as: `${party} login` });
    return open(found.sealed, { writer: found.writer, id: row }, [identities[party]]);
  }
  const write = (index: number, as: User) => bench.apply({ type: "writeSealed", id: idOf(index), to, sealed }, { as });
  return { bench, read, write };
}

test("only the recipients can open a note, and only for their own users", async () => {
  const { bench, read, write } = await shared();
  const row = `acme/${idOf(0)}`;
  write(0, "alice");
  expect([await read(row, "adam"), await read(row, "bob")]).toEqual([TEXT, TEXT]);
  await expect(read(row, "carol")).rejects.toThrow("no identity matched");
  bench.apply({ type: "removeUser", name: "bob" }, { as: "birch login" });
  for (const reader of ["bob", "carol", "birch gateway", "stranger"]) {
    const ask = () => bench.query({ type: "sealed", row, reader: testKey(reader) }, { as: "birch login" });
    expect(ask).toThrow(refused("NOT_ALLOWED"));
  }
});

test.for([
  ["another row", 1, "alice"],
  ["the same row of a colleague", 0, "adam"],
  ["a row of another party", 0, "carol"],
] as const)("a ciphertext does not open in %s", async ([, index, writer]) => {
  const { read, write } = await shared();
  write(index, writer);
  await expect(read(`${USERS[writer]}/${idOf(index)}`, "bob")).rejects.toThrow("was not sealed for that row");
});

test("a row cannot be overwritten, and leaves the state with its note", async () => {
  const { bench, write } = await shared();
  write(0, "alice");
  expect(() => write(0, "adam")).toThrow(refused("TAKEN"));
  for (let index = 1; index <= 20; index++) write(index, "alice");
  expect(bench.store.keys({ prefix: "sealed/" })).toEqual(
    Array.from({ length: 20 }, (_, index) => `sealed/acme/${idOf(index + 1)}`),
  );
});

test("only the gateway reads blocks, and it writes no note", async () => {
  const { bench } = await shared();
  const keys = ["alice", "acme login", "acme manager", "acme gateway"];
  expect(keys.filter((as) => bench.mayRead({ as }))).toEqual(["acme gateway"]);
  expect(() => bench.apply({ type: "write", text: "hello" }, { as: "acme gateway" })).toThrow(refused("NOT_ALLOWED"));
});
