/** Makes up etcd requests from a seed. Keys come from a small set, so that the requests affect each other. */
import type { Random } from "../../../../test/reads/histories.ts";
import { type MethodName, prefix, type Request } from "../support/client.ts";

export type Call = { [Name in MethodName]: { readonly name: Name; readonly request: Request<Name> } }[MethodName];
type Range = { readonly key: string; readonly range_end?: string };
type Txn = Request<"KV.Txn">;
type Operation = NonNullable<Txn["success"]>[number];

/** The state machine stores a key of over 510 bytes under its beginning and a hash. */
const LONG = `k/${"long".repeat(150)}`;
const KEYS = [
  ...["a", "a/1", "a/2", "a/3", "a0", "b", "b/1", "b/1/x", "b/2", "c"],
  ...["\0", "\0\0", "a\0", "a\x7f", "a\x80", "a\xff", "\xc3\x28", "\xff", "\xff\xff"],
  ...[505, 509, 510, 511, 512].map((length) => LONG.slice(0, length)),
  ...["", "\0", "a", "a/1", "b", "z", "\xff"].map((end) => LONG + end),
];
/** The keys that `fill` writes, so that a delete or the end of a lease has several hundred keys to remove. */
const MANY = "m/";
/** Lease ids use 63 bits. */
const LEASES = [1, 2, 77, "9007199254740993", "9223372036854775807"];
export const USERS = ["ann", "bob", "eve"] as const;
const ROLES = ["readers", "writers", "others"];

const operationsOf = ({ success = [], failure = [] }: Txn): readonly Operation[] => [...success, ...failure];

const allOperationsOf = (txn: Txn): readonly Operation[] =>
  operationsOf(txn).flatMap((operation) =>
    operation.request_txn ? allOperationsOf(operation.request_txn) : operation,
  );

/**
 * Both servers refuse a transaction that puts a key and deletes it too. But etcd misjudges a delete that is nested, or
 * whose `range_end` is not above its key, while ours applies the rule to every delete.
 */
function confusesEtcd(txn: Txn): boolean {
  const all = allOperationsOf(txn);
  const puts = all.flatMap(({ request_put }) => request_put?.key ?? []);
  return all.some((operation) => {
    if (operation.request_delete_range === undefined) return false;
    const { key = "", range_end: end = `${key}\0` } = operation.request_delete_range;
    if (end <= key || end === "\0") return puts.some((put) => put >= key);
    return !operationsOf(txn).includes(operation) && puts.some((put) => put >= key && put < end);
  });
}

/** If a transaction has two kinds of faults, etcd 3.4 may report another one than etcd 3.7 and ours do. */
function mayFailInTwoWays(txn: Txn): boolean {
  const all = allOperationsOf(txn);
  const ways = [
    all.some(({ request_put }) => request_put?.lease !== undefined),
    all.some(({ request_put }) => request_put?.ignore_value === true || request_put?.ignore_lease === true),
    all.some(({ request_range }) => request_range?.revision !== undefined),
  ];
  return ways.filter(Boolean).length > 1;
}

/** Such a range holds no key. etcd and ours differ in which users they refuse to tell so. */
const isUpsideDown = ({ key = "", range_end: end }: Request<"KV.DeleteRange"> = {}): boolean =>
  end !== undefined && end !== "\0" && end <= key;

/**
 * Unlike later releases and ours, etcd 3.4 checks no permissions for lease calls, compactions, nested transactions, or
 * `prev_kv` in a put of a transaction. Unlike ours, etcd answers an empty transaction without a user.
 */
function isGuardedAlike({ name, request }: Call): boolean {
  if (name === "KV.Put") return true;
  if (name === "KV.Range" || name === "KV.DeleteRange") return !isUpsideDown(request);
  if (name !== "KV.Txn") return false;
  const operations = operationsOf(request);
  const ranges = operations.map(({ request_range, request_delete_range }) => request_range ?? request_delete_range);
  const isUnchecked = operations.some(({ request_txn, request_put }) => request_txn ?? request_put?.prev_kv);
  return operations.length > 0 && !isUnchecked && ![...ranges, ...(request.compare ?? [])].some(isUpsideDown);
}

export class RandomCalls {
  /** The store's current revision and its last compaction. The test keeps both up to date. */
  revision = 1;
  compacted = 0;
  readonly #random: Random;
  #values = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  /** Returns a call that reads or writes keys or leases. */
  dataCall(): Call {
    const ID = this.#random.pick(LEASES);
    return this.#weighted<Call>([
      [25, () => ({ name: "KV.Range", request: this.#read() })],
      [25, () => ({ name: "KV.Put", request: this.#put() })],
      [6, () => ({ name: "KV.DeleteRange", request: this.#delete() })],
      [25, () => ({ name: "KV.Txn", request: this.#txn(2) })],
      [2, () => ({ name: "KV.Compact", request: { revision: this.#someRevision() } })],
      [5, () => ({ name: "Lease.LeaseGrant", request: { ID, TTL: this.#random.int(3_600, 9_000) } })],
      [1, () => ({ name: "Lease.LeaseRevoke", request: { ID } })],
      [2, () => ({ name: "Lease.LeaseTimeToLive", request: { ID, keys: this.#random.chance(0.7) } })],
      [1, () => ({ name: "Lease.LeaseLeases", request: {} })],
    ]);
  }

  /** Returns a call whose permissions etcd 3.4 checks as ours does. */
  guardedCall(): Call {
    const call = this.dataCall();
    return isGuardedAlike(call) ? call : this.guardedCall();
  }

  /** Returns the calls that write several hundred keys, and then one that removes most or all of them. */
  fillAndEmpty(): readonly Call[] {
    const random = this.#random;
    const ID = random.pick(LEASES);
    const fills = Array.from({ length: random.int(2, 5) }, (_, part): Call => {
      const success = Array.from({ length: 128 }, (_item, i) => ({
        request_put: { key: `${MANY}${(i * 7) % 128}/${part}`, value: this.#smallValue(), lease: i % 8 === 0 ? 0 : ID },
      }));
      return { name: "KV.Txn", request: { success } };
    });
    const remove = { ...prefix(MANY), prev_kv: random.chance(0.5) };
    const around = [{ request_range: { ...prefix(MANY), limit: 3 } }, { request_put: { key: "c", value: "emptied" } }];
    const empty = random.pick<Call>([
      { name: "KV.DeleteRange", request: remove },
      { name: "KV.Txn", request: { success: random.shuffle([{ request_delete_range: remove }, ...around]) } },
      { name: "Lease.LeaseRevoke", request: { ID } },
    ]);
    const read = (): Call => ({ name: "KV.Range", request: { ...this.#read(), ...prefix(MANY) } });
    return [{ name: "Lease.LeaseGrant", request: { ID, TTL: 3_600 } }, ...fills, read(), empty, read()];
  }

  /** Returns the calls that write some of the usual keys, and then one that removes several. */
  fillAndThin(): readonly Call[] {
    const random = this.#random;
    const ID = random.pick(LEASES);
    const keys = random.shuffle([...KEYS]).slice(0, 16);
    const puts = keys.map((key, i) => ({ request_put: { key, value: this.#smallValue(), lease: i < 12 ? ID : 0 } }));
    const remove = (): Operation => ({ request_delete_range: { ...this.#range(), prev_kv: true } });
    const thin = random.pick<Call>([
      { name: "KV.DeleteRange", request: { key: "a", range_end: random.pick(["c", `${LONG}b`, "\0"]) } },
      { name: "KV.Txn", request: { success: [remove(), { request_range: this.#range() }, remove(), remove()] } },
      { name: "Lease.LeaseRevoke", request: { ID } },
    ]);
    return [
      { name: "Lease.LeaseGrant", request: { ID, TTL: 3_600 } },
      { name: "KV.Txn", request: { success: puts } },
      thin,
    ];
  }

  /** Returns a call that reads or changes users and roles. A user's password is the name. */
  authCall(): Call {
    const random = this.#random;
    const user = random.pick(USERS);
    const role = random.pick(ROLES);
    const permType = random.pick(["READ", "WRITE", "READWRITE", "READWRITE"] as const);
    // No two ranges begin alike, because etcd may then add a permission twice where ours replaces it.
    const range = random.pick<Range>([
      ...["a", "a/", "b", "k/"].map(prefix),
      { key: "a/1" },
      { key: "a0", range_end: "c" },
      { key: "b/2", range_end: "\0" },
      { key: "\0", range_end: "\0" },
    ]);
    return this.#weighted<Call>([
      [4, () => ({ name: "Auth.UserAdd", request: { name: user, password: user } })],
      [1, () => ({ name: "Auth.UserDelete", request: { name: user } })],
      [2, () => ({ name: "Auth.UserGet", request: { name: user } })],
      [1, () => ({ name: "Auth.UserList", request: {} })],
      [1, () => ({ name: "Auth.UserChangePassword", request: { name: user, password: user } })],
      [6, () => ({ name: "Auth.UserGrantRole", request: { user, role } })],
      [1, () => ({ name: "Auth.UserRevokeRole", request: { name: user, role } })],
      [4, () => ({ name: "Auth.RoleAdd", request: { name: role } })],
      [1, () => ({ name: "Auth.RoleDelete", request: { role } })],
      [2, () => ({ name: "Auth.RoleGet", request: { role } })],
      [1, () => ({ name: "Auth.RoleList", request: {} })],
      [8, () => ({ name: "Auth.RoleGrantPermission", request: { name: role, perm: { permType, ...range } } })],
      [2, () => ({ name: "Auth.RoleRevokePermission", request: { role, ...range } })],
    ]);
  }

  watch(): NonNullable<Request<"Watch.Watch">["create_request"]> & Range {
    const random = this.#random;
    return {
      ...this.#range(),
      start_revision: Math.min(this.#someRevision(), this.revision + 1),
      prev_kv: random.chance(0.6),
      fragment: random.chance(0.3),
      filters: random.pick([[], [], ["NOPUT"], ["NODELETE"]] as const),
    };
  }

  #weighted<T>(choices: readonly (readonly [weight: number, make: () => T])[]): T {
    return this.#random.pick(choices.flatMap(([weight, make]) => Array.from({ length: weight }, () => make)))();
  }

  #maybe<T>(probability: number, make: () => T): T | undefined {
    return this.#random.chance(probability) ? make() : undefined;
  }

  /** Returns a revision that is usually readable, and sometimes compacted or in the future. */
  #someRevision(): number {
    return this.#random.int(Math.max(1, this.compacted - 2), this.revision + 2);
  }

  #range(): Range {
    const random = this.#random;
    const key = random.pick(KEYS);
    return this.#weighted<Range>([
      [8, () => ({ key })],
      [4, () => prefix(random.pick(["a", "a/", "b", "k/", LONG, LONG.slice(0, 510)]))],
      [4, () => ({ key, range_end: random.pick(KEYS) })],
      [1, () => ({ key, range_end: "\0" })],
      [1, () => ({ key: "\0", range_end: "\0" })],
    ]);
  }

  #smallValue(): string {
    return this.#random.pick(["", "x", "y", "\0\xff", `value ${this.#values++}`, `value ${this.#values++}`]);
  }

  /** The state machine stores a value in chunks of 64 KiB. */
  #value(): string {
    if (!this.#random.chance(0.03)) return this.#smallValue();
    const bytes = this.#random.pick([3_000, 65_535, 65_536, 65_537, 131_072, 300_000]);
    return "".padEnd(bytes, `${this.#values++}\xe9\0`);
  }

  #read(): Request<"KV.Range"> {
    const random = this.#random;
    const bound = (): number | undefined => this.#maybe(0.1, () => random.int(1, this.revision));
    const sort_target = this.#maybe(0.4, () => random.pick(["KEY", "VERSION", "CREATE", "MOD", "VALUE"] as const));
    return {
      ...this.#range(),
      limit: this.#maybe(0.4, () => random.int(1, 6)),
      revision: this.#maybe(0.3, () => this.#someRevision()),
      sort_order: this.#maybe(0.4, () => random.pick(["ASCEND", "DESCEND"] as const)),
      sort_target,
      serializable: random.chance(0.2),
      // Without the values, the comparison could not tell which keys are tied.
      keys_only: sort_target !== "VALUE" && random.chance(0.2),
      count_only: random.chance(0.1),
      min_mod_revision: bound(),
      max_mod_revision: bound(),
      min_create_revision: bound(),
      max_create_revision: bound(),
    };
  }

  #put(): Request<"KV.Put"> {
    const random = this.#random;
    const ignore_value = random.chance(0.05);
    const ignore_lease = random.chance(0.05);
    return {
      key: random.chance(0.005) ? "" : random.pick(KEYS),
      value: this.#maybe(ignore_value ? 0.1 : 1, () => this.#value()),
      lease: this.#maybe(0.15, () => random.pick(LEASES)),
      prev_kv: random.chance(0.4),
      ignore_value,
      ignore_lease,
    };
  }

  #delete(): Request<"KV.DeleteRange"> {
    const range = this.#random.chance(0.6) ? { key: this.#random.pick(KEYS) } : this.#range();
    return { ...range, prev_kv: this.#random.chance(0.5) };
  }

  #compare(): NonNullable<Txn["compare"]>[number] {
    const random = this.#random;
    const revision = random.pick([0, random.int(1, this.revision)]);
    return {
      ...this.#range(),
      result: random.pick(["EQUAL", "GREATER", "LESS", "NOT_EQUAL"] as const),
      ...random.pick([
        { target: "VERSION", version: random.int(0, 3) },
        { target: "CREATE", create_revision: revision },
        { target: "MOD", mod_revision: revision },
        { target: "VALUE", value: this.#smallValue() },
        { target: "LEASE", lease: random.pick([0, ...LEASES]) },
      ] as const),
    };
  }

  #txn(depth: number): Txn {
    const some = <T>(most: number, make: () => T): T[] => Array.from({ length: this.#random.int(0, most) }, make);
    const operation = (): Operation =>
      this.#weighted<Operation>([
        [4, () => ({ request_range: this.#read() })],
        [4, () => ({ request_put: this.#put() })],
        [1, () => ({ request_delete_range: this.#delete() })],
        [depth, () => ({ request_txn: this.#txn(depth - 1) })],
      ]);
    const txn = { compare: some(2, () => this.#compare()), success: some(4, operation), failure: some(3, operation) };
    return confusesEtcd(txn) || mayFailInTwoWays(txn) ? this.#txn(depth) : txn;
  }
}
