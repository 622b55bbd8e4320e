/** Translates a journal's transactions into the ledger's terms: account ids, assets and minor units. */
import { formatMinor, parseAmount } from "../amount.ts";
import { SIGNS } from "../csv/formats.ts";
import { lineProblem, quoted, type LineProblem } from "../csv/problem.ts";
import { idFault } from "../csv/id-fault.ts";
import { valueOf, type Amount } from "./amount.ts";
import type { ParsedJournal, Posting, Transaction } from "./parse.ts";

export interface Move {
  readonly asset: string;
  /** A negative amount means that the account pays. */
  readonly minor: bigint;
}

export interface Resolved extends Omit<Transaction, "postings"> {
  readonly moved: readonly { readonly posting: Posting; readonly account: string; readonly moves: readonly Move[] }[];
}

export class Refused extends Error {
  readonly problem: LineProblem;

  constructor(line: number, reason: string) {
    super(reason);
    this.problem = lineProblem(line, reason);
  }
}

/** Runs `read`, and returns the problem if it refuses the journal. */
export function problemsOf(read: () => void): readonly LineProblem[] {
  try {
    read();
    return [];
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    return [error.problem];
  }
}

const CODE_OF_SIGN: ReadonlyMap<string, string> = new Map(Object.entries(SIGNS).map(([code, sign]) => [sign, code]));

/** Returns the asset code that a commodity stands for. Both eur and € stand for EUR. */
export const assetOf = (symbol: string, decimals: ReadonlyMap<string, number>): string =>
  decimals.has(symbol) ? symbol : (CODE_OF_SIGN.get(symbol) ?? symbol.toUpperCase());

/** Drops accents, and replaces spaces and the punctuation that an account id cannot have with underscores. */
const idOf = (name: string): string =>
  name
    .normalize("NFD")
    .replace(/[\u0300-\u036f]/g, "")
    .replaceAll("ß", "ss")
    .replace(/[ /&'’(),+#%]/g, "_");

export class Resolver {
  readonly #decimals: ReadonlyMap<string, number>;
  /** The name in the journal for each account id of the ledger. */
  readonly #names = new Map<string, string>();
  /** The commodity in the journal's postings for each asset of the ledger. */
  readonly #symbols = new Map<string, string>();
  /** The commodities that the journal's directives name. */
  readonly #declared: ReadonlySet<string>;

  constructor({ directives }: ParsedJournal, decimals: ReadonlyMap<string, number>) {
    this.#declared = directives.commodities;
    this.#decimals = decimals;
  }

  /** Notes about the names that differ between the journal and the ledger. */
  get remarks(): readonly string[] {
    const renamed = [...this.#names].find(([id, name]) => id !== name);
    const signs = [...this.#symbols].filter(([asset, symbol]) => asset !== symbol);
    return [
      ...(renamed === undefined ? [] : [`account names become ids, such as ${renamed[0]} for ${quoted(renamed[1])}`]),
      ...signs.map(([asset, symbol]) => `${quoted(symbol)} is read as ${asset}`),
    ];
  }

  #account({ account, line }: Posting): string {
    if (this.#names.get(account) === account) return account;
    const id = idOf(account);
    const fault = idFault(id);
    if (fault !== undefined)
      throw new Refused(
        line,
        `${quoted(account)} is not a valid account id: ${fault} ` +
          "(hledger -f FILE print -x --alias 'OLD=NEW' renames it)",
      );
    const other = this.#names.get(id) ?? account;
    if (other !== account)
      throw new Refused(
        line,
        `${quoted(account)} and ${quoted(other)} would both become the account ${id}; rename one of them`,
      );
    this.#names.set(id, account);
    return id;
  }

  /** Returns the asset for a commodity. hledger keeps `$` and `USD` apart, so they must not become one asset. */
  #asset(symbol: string, line: number): string {
    const asset = assetOf(symbol, this.#decimals);
    if (!this.#decimals.has(asset)) {
      const known = [...this.#decimals.keys()].join(", ") || "none";
      throw new Refused(
        line,
        `${quoted(symbol)} is not an asset of this ledger (it has ${known}); ` +
          "create it with: narses-ledger asset create CODE --decimals 2",
      );
    }
    const other = this.#symbols.get(asset) ?? (this.#declared.has(asset) ? asset : symbol);
    if (other !== symbol)
      throw new Refused(
        line,
        `${quoted(symbol)} and ${quoted(other)} are two commodities in hledger, but both would become ${asset}; ` +
          "write the code of the asset that each of them means",
      );
    this.#symbols.set(asset, symbol);
    return asset;
  }

  /** Converts an amount to minor units of one of the ledger's assets. A zero without a commodity has the asset "". */
  amount(amount: Amount, line: number): Move {
    const { digits, negative } = amount;
    const value = valueOf(amount);
    if ("problem" in value) throw new Refused(line, `${quoted(digits)} ${value.problem}`);
    const symbol = amount.commodity || amount.defaultCommodity;
    if (symbol === "" && Number(value.text) === 0) return { asset: "", minor: 0n };
    if (symbol === "")
      throw new Refused(
        line,
        `${quoted(digits)} has no commodity; ` +
          "write it like 10.00 EUR, or begin the journal with the line: D 1000.00 EUR",
      );
    const asset = this.#asset(symbol, line);
    const parsed = parseAmount(value.text, this.#decimals.get(asset) ?? 0, { zeroAllowed: true });
    if (!parsed.ok) throw new Refused(line, `${quoted(digits)} ${parsed.problem}`);
    return { asset, minor: negative ? -parsed.minor : parsed.minor };
  }

  /**
   * Computes the movements of each posting. A posting without an amount takes the remainder, so that each asset adds up
   * to zero.
   */
  resolve({ line, postings, ...rest }: Transaction): Resolved {
    const sums = new Map<string, bigint>();
    const moved = postings.map((posting) => {
      const moves = posting.amount === undefined ? [] : [this.amount(posting.amount, posting.line)];
      for (const { asset, minor } of moves) sums.set(asset, (sums.get(asset) ?? 0n) + minor);
      return { posting, account: this.#account(posting), moves };
    });
    const [open, second] = moved.filter(({ posting }) => posting.amount === undefined);
    if (second !== undefined)
      throw new Refused(
        second.posting.line,
        `${quoted(second.posting.account)} is the second posting without an amount; ` +
          "only one amount can be inferred from the others",
      );
    const left = [...sums].filter(([, minor]) => minor !== 0n).map(([asset, minor]) => ({ asset, minor }));
    if (open !== undefined) open.moves.push(...left.map(({ asset, minor }) => ({ asset, minor: -minor })));
    else if (left.length > 0)
      throw new Refused(
        line,
        `does not balance: its postings add up to ${left.map((move) => this.show(move)).join(" and ")}`,
      );
    return { line, ...rest, moved };
  }

  show({ asset, minor }: Move): string {
    return `${formatMinor(minor, this.#decimals.get(asset) ?? 0)} ${asset}`.trimEnd();
  }
}
