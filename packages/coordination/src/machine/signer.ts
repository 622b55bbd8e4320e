/** Decides what the key that signed an operation may do. */
import { toHex, type OperationContext } from "@narses/core";
import { behavioursOf } from "./behaviours.ts";
import { prefixRange, textOf, type ByteRange } from "./byte-keys.ts";
import { lifetimesOf, partiesIn, type GrantTerms, type Party } from "./grants.ts";

/** The most keys that one operation may delete by range where several parties write. More get the permission error. */
const SHARED_KEYS_MAX = 1_000;

/** The name of a party, or the key that acted while there were no grants. Version 1 of the rules recorded no owner. */
type Owner = string | undefined;

/** The stored name of a key, and the owner of the session or lease that holds the key. */
type Holding = readonly [name: string, holder: Owner];

/** A range of keys, with one character for each byte. */
interface Area {
  readonly from: string;
  readonly to: string;
}

/** This character sorts after every byte. */
const END = "\u0100";

const areaOf = ({ from, to }: ByteRange): Area => ({ from: textOf(from), to: to === undefined ? END : textOf(to) });
const isOf = ({ name, keys }: Party, owner: Owner): boolean =>
  owner !== undefined && (owner === name || keys.includes(owner));

/** The rights of one operation. Its methods take a key or a path as the name that `nameOf` gives its bytes. */
export class Signer {
  /** False for a timer and in a cluster without grants. Every check then passes. */
  readonly isBound: boolean;
  /** The name of the key's party, if it is bound and has one. */
  readonly party: string | undefined;
  /** What a new session or lease records as its owner. */
  readonly owner: Owner;
  readonly #parties: readonly Party[];
  readonly #own: Party | undefined;
  readonly #hasPaths: boolean;
  readonly #areas = new Map<Party, readonly Area[]>();
  /** The areas in which a lease locks nothing. */
  readonly #lifetimes: readonly Area[];
  #sharedKeys = 0;

  constructor(context: Pick<OperationContext, "store" | "version" | "timer" | "publicKey">, terms: GrantTerms) {
    const does = behavioursOf(context);
    const key = does.knowsGrants && context.timer === undefined ? toHex(context.publicKey) : undefined;
    this.#parties = key === undefined ? [] : partiesIn(context.store);
    this.#own = this.#parties.find((party) => isOf(party, key));
    this.#hasPaths = terms.hasPaths === true;
    const lifetimes = does.knowsLifetimes ? lifetimesOf(this.#parties) : [];
    this.#lifetimes = lifetimes.map((prefix) => areaOf(prefixRange(Buffer.from(prefix))));
    this.isBound = this.#parties.length > 0;
    this.party = this.#own?.name;
    this.owner = this.party ?? key;
  }

  has(right: string): boolean {
    return this.#passes(({ rights }) => rights.includes(right));
  }

  owns(owner: Owner): boolean {
    return this.#passes((own) => isOf(own, owner));
  }

  /** `holder` owns the session or lease that holds the key now. */
  mayWrite(name: string, holder?: Owner): boolean {
    return this.#passes((own) => this.#covers(own, name) && !this.#isHeldByOther([name, holder]));
  }

  /** One prefix must cover the whole range. `holdings` is read only if another party may write in the range too. */
  mayClear(range: ByteRange, holdings: Iterable<Holding>): boolean {
    return this.#passes((own) => {
      const wanted = areaOf(range);
      const covers = ({ from, to }: Area): boolean => from <= wanted.from && wanted.to <= to;
      if (!this.#areasOf(own).some(covers)) return false;
      if (this.#lifetimes.some(covers)) return true;
      const overlaps = ({ from, to }: Area): boolean => from < wanted.to && wanted.from < to;
      if (!this.#parties.some((party) => party !== own && this.#areasOf(party).some(overlaps))) return true;
      for (const holding of holdings)
        if (++this.#sharedKeys > SHARED_KEYS_MAX || this.#isHeldByOther(holding)) return false;
      return true;
    });
  }

  /** Returns whether another party may write this key or path too. */
  isShared(name: string): boolean {
    return this.#parties.some((party) => party !== this.#own && this.#covers(party, name));
  }

  /** Returns whether a path is an ancestor of one that is granted to the party. */
  leadsToGrant(name: string): boolean {
    return this.#passes((own) => this.#areasOf(own).some(({ from }) => from.startsWith(`${name}/`)));
  }

  #passes(check: (own: Party) => boolean): boolean {
    return !this.isBound || (this.#own !== undefined && check(this.#own));
  }

  /** A party that has lost a prefix no longer holds anything there. */
  #isHeldByOther([name, holder]: Holding): boolean {
    if (this.#lifetimes.some(({ from }) => name.startsWith(from))) return false;
    const party = this.#parties.find((other) => isOf(other, holder));
    return party !== undefined && party !== this.#own && this.#covers(party, name);
  }

  #covers(party: Party, name: string): boolean {
    const text = this.#hasPaths ? `${name}/` : name;
    return this.#areasOf(party).some(({ from }) => text.startsWith(from));
  }

  #areasOf(party: Party): readonly Area[] {
    let areas = this.#areas.get(party);
    if (areas === undefined) {
      const prefixes = party.prefixes.map((prefix) => (this.#hasPaths && prefix !== "/" ? `${prefix}/` : prefix));
      areas = prefixes.map((prefix) => areaOf(prefixRange(Buffer.from(prefix))));
      this.#areas.set(party, areas);
    }
    return areas;
  }
}
