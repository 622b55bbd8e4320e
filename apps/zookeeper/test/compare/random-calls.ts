/**
 * Draws random calls on a few paths, so that they often collide. It avoids the differences that the manual lists:
 * - No session mixes kinds of watches on one path.
 * - Nobody calls checkWatches, for which ZooKeeper 3.8.0 also counts the watches of other sessions.
 * - Only sessions of alice set watches, and she may read every node.
 * - No container gets a child, and no TTL node expires, so that neither server removes a node by itself.
 */
import { createHash } from "node:crypto";
import type { Random } from "../../../../test/reads/histories.ts";
import { OP } from "../../src/protocol/requests.ts";
import { OPEN_ACL } from "../../src/state-machine/acl.ts";
import type { Acl } from "../../src/state-machine/vocabulary.ts";
import { call, create, getAcl, MODE, multi, remove, setData, type Call } from "../support/calls.ts";

export interface Role {
  readonly logins: readonly string[];
  readonly watches: "once" | "lasting" | "none";
}

export const ROLES: readonly Role[] = [
  { logins: ["alice:secret"], watches: "once" },
  { logins: ["alice:secret", "bob:secret"], watches: "lasting" },
  { logins: ["bob:secret"], watches: "none" },
  { logins: [], watches: "none" },
];

const ALICE = `alice:${createHash("sha1").update("alice:secret").digest("base64")}`;
const NAMES = ["/a", "/b", "/a", "/b", "/a/a", "/a/é", "/b/a", "/a/a/leaf", "/b/leaf", ""];
const BAD_ENDINGS = ["/", "//a", "/.", "/a/..", "/\0", "/\u0007", "/\ufff5", "/a/\u{1f600}"];
const ODD_PATHS = ["a", "a/b", "/zookeeper", "/zookeeper/config", "/zookeeper/quota"];
const OTHER_ENTRIES = [
  ["world", "anyone"],
  ["auth", ""],
  ["ip", "127.0.0.0/8"],
  ["ip", "127.0.0.1"],
  ["ip", "10.0.0.0/8"],
  ["digest", ALICE],
] as const;
const BAD_ENTRIES = [
  ["world", "nobody"],
  ["digest", "no colon"],
  ["digest", "a:b:c"],
  ["ip", "127.0.0.1/33"],
  ["ip", "256.0.0.1"],
  ["unknown", "x"],
] as const;

export class RandomCalls {
  readonly #random: Random;
  readonly #root: string;
  /** The sequential nodes that were created lately. */
  readonly #sequential: string[] = [];

  constructor(random: Random, root: string) {
    this.#random = random;
    this.#root = root;
  }

  /** Lets later calls name a node whose path the server has chosen. */
  learn(path: string | undefined): void {
    if (path?.startsWith(this.#root) && /\d{10}$/.test(path) && this.#sequential.push(path) > 4)
      this.#sequential.shift();
  }

  next(role: Role, zxid: number): Call {
    const random = this.#random;
    const several = (most: number, make: () => Call): Call[] => Array.from({ length: random.int(0, most) }, make);
    const read = (...ops: number[]): Call =>
      call(random.pick(ops), this.#anyPath(), role.watches === "once" && random.chance(0.7));
    const check = (): Call => call(OP.CHECK, this.#path(), this.#version());
    const kinds: (readonly [weight: number, make: () => Call])[] = [
      [12, () => this.#write()],
      [8, () => read(OP.EXISTS, OP.GET_DATA, OP.GET_CHILDREN, OP.GET_CHILDREN2)],
      [3, () => multi(several(3, () => (random.chance(0.2) ? check() : this.#write(true))))],
      [1, () => call(OP.MULTI_READ, { parts: several(3, () => read(OP.GET_DATA, OP.GET_CHILDREN)) })],
      [1, () => call(OP.SET_ACL, this.#path(), { acl: this.#acl() }, this.#version())],
      [1, () => getAcl(this.#anyPath())],
      [1, () => call(random.pick([OP.GET_EPHEMERALS, OP.GET_ALL_CHILDREN_NUMBER]), this.#anyPath())],
      [1, () => call(OP.SYNC, this.#goodPath())],
      [2, () => this.#aboutWatches(role, zxid)],
    ];
    return random.pick(kinds.flatMap(([weight, make]) => Array<typeof make>(weight).fill(make)))();
  }

  /** Draws until a call has this kind, and returns it with the index of the role that may send it. */
  nextOfKind(op: number, zxid: number): readonly [role: number, call: Call] {
    for (;;) {
      const role = this.#random.int(0, ROLES.length - 1);
      const drawn = this.next(ROLES[role] as Role, zxid);
      if (drawn.op === op) return [role, drawn];
    }
  }

  /** Returns the calls that make many ephemeral nodes on and below the usual paths. */
  fill(): Call[] {
    return Array.from({ length: 8 }, () => [
      create(this.#goodPath(), "", this.#random.pick([0, 1, 1])),
      create(`${this.#goodPath().replace("/leaf", "")}/0-`, "", 3),
    ]).flat();
  }

  #goodPath(): string {
    return this.#root + this.#random.pick(NAMES);
  }

  #path(): string {
    const random = this.#random;
    if (random.chance(0.04)) return this.#root + random.pick(BAD_ENDINGS);
    return this.#sequential.length > 0 && random.chance(0.1) ? random.pick(this.#sequential) : this.#goodPath();
  }

  #anyPath(): string {
    return this.#random.chance(0.05) ? this.#random.pick([...ODD_PATHS, "/"]) : this.#path();
  }

  #version(): number {
    return this.#random.chance(0.75) ? -1 : this.#random.int(-2, 2);
  }

  #acl(): Acl {
    const random = this.#random;
    if (random.chance(0.7)) return OPEN_ACL;
    if (random.chance(0.15)) return random.chance(0.2) ? [] : [[31, ...random.pick(BAD_ENTRIES)]];
    const entry = [random.int(0, 31), ...random.pick(OTHER_ENTRIES)] as const;
    return [[random.pick([1, 31, 31]), "digest", ALICE], entry, ...(random.chance(0.2) ? [entry] : [])];
  }

  #write(isInMulti = false): Call {
    const random = this.#random;
    const data = random.pick([null, "", "x", "\0\xff", "y".repeat(random.chance(0.1) ? 70_000 : 9)]);
    const path = random.chance(0.02) ? random.pick(ODD_PATHS) : this.#path();
    if (random.chance(0.25)) return setData(path, data, this.#version());
    if (random.chance(0.45)) return remove(path, this.#version());
    const start = [path, { data }, { acl: this.#acl() }] as const;
    if (path.endsWith("leaf") && random.chance(0.4)) return call(OP.CREATE_CONTAINER, ...start, MODE.CONTAINER);
    if (random.chance(0.1))
      return call(OP.CREATE_TTL, ...start, random.pick([5, 5, 6, 0]), { long: random.pick([1e9, 1e9, 0, 2 ** 40]) });
    // The flag for a TTL without the TTL makes ZooKeeper fail internally if it is in a multi.
    const flags = random.pick([0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 2, 3, isInMulti ? 0 : MODE.TTL, 7]);
    return call(random.pick([OP.CREATE, OP.CREATE2]), ...start, flags);
  }

  #aboutWatches({ watches }: Role, zxid: number): Call {
    const random = this.#random;
    const path = this.#goodPath();
    if (watches === "none") return call(OP.WHO_AM_I);
    const kind = watches === "once" ? random.int(1, 3) : 3;
    if (random.chance(0.5)) return call(OP.REMOVE_WATCHES, path, kind);
    if (watches === "lasting") return call(OP.ADD_WATCH, path, path.endsWith("/b") || path === this.#root ? 1 : 0);
    const lists = [0, 1, 2].map(() => ({ paths: [this.#goodPath(), this.#goodPath()] }));
    return call(OP.SET_WATCHES, { long: Math.max(0, zxid - random.int(0, 30)) }, ...lists);
  }
}
