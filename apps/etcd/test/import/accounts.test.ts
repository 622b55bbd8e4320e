import { hashSync } from "bcryptjs";
import { expect, test } from "vitest";
import { authChangesOf } from "../../src/import/accounts.ts";
import type { Accounts, StoredRole, StoredUser } from "../../src/import/snapshot.ts";
import { Passwords } from "../../src/service/passwords.ts";

const bytes = (text: string) => new TextEncoder().encode(text);
const HASH = hashSync("secret", 4);
const withCost = (cost: number) => HASH.replace("$04$", `$${cost}$`);

const user = (name: string, password = HASH): StoredUser => ({
  name: bytes(name),
  password: bytes(password),
  roles: [],
});
const role = (...permissions: ["READ" | "WRITE", key: string, end: string][]): StoredRole => ({
  name: bytes("staff"),
  keyPermission: permissions.map(([permType, key, end]) => ({ permType, key: bytes(key), range_end: bytes(end) })),
});
const changesOf = (accounts: Partial<Accounts>) =>
  authChangesOf({ users: [], roles: [], isEnabled: false, ...accounts }, "etcd.db");

test("a range that a role lists twice allows what either entry does", () => {
  const changes = changesOf({ roles: [role(["READ", "a", "b"], ["READ", "a", "c"], ["WRITE", "a", "b"])] });
  expect(changes.slice(1)).toMatchObject([
    { permission: { access: "READWRITE", end: bytes("b") } },
    { permission: { access: "READ", end: bytes("c") } },
  ]);
});

test.each<[string, Partial<Accounts>]>([
  ['the user "dear"', { users: [user("cheap", withCost(14)), user("dear", withCost(15))] }],
  ['the user "plain"', { users: [user("plain", "secret")] }],
  ['the user "u1000"', { users: Array.from({ length: 1_001 }, (_, index) => user(`u${index}`)) }],
  ['the user "long', { users: [user("a".repeat(128)), user("long".padEnd(129, "g"))] }],
  ['the user "\ufffd"', { users: [{ ...user(""), name: Uint8Array.of(255) }] }],
  ['the role "staff"', { roles: [role(["READ", "b", "a"])] }],
  ["a store with authentication", { users: [user("root")], isEnabled: true }],
])("a snapshot is refused for %s", (what, accounts) => {
  const refusal = { code: "SNAPSHOT_INVALID", message: expect.stringContaining(`holds ${what}`) };
  expect(() => changesOf(accounts)).toThrow(expect.objectContaining(refusal));
});

test("a stored hash that would take days matches nothing, and holds up no other login", async () => {
  const passwords = new Passwords();
  const logins = [
    passwords.matches("secret", withCost(31)),
    passwords.matches("wrong", HASH),
    passwords.matches("secret", HASH),
  ];
  expect(await Promise.all(logins)).toEqual([false, false, true]);
});
