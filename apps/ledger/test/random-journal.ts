/**
 * Writes random journals from a seed. An everyday journal is valid and consistent. An odd one also has directives that
 * contradict each other, dates out of order, and syntax at the edge of what hledger accepts.
 */

/** The ledger's id for each account name. */
export const ACCOUNTS: Readonly<Record<string, string>> = {
  "assets:bank": "assets:bank",
  "assets:bank:giro": "assets:bank:giro",
  "assets:banknotes": "assets:banknotes",
  "expenses:eating out": "expenses:eating_out",
  "equity:opening/closing balances": "equity:opening_closing_balances",
  "Ausgaben:Frühstück": "Ausgaben:Fruhstuck",
};
/** The ledger's asset for each commodity. Every asset has three decimals, so that both readings of 1,250 are valid. */
export const ASSETS: Readonly<Record<string, string>> = { EUR: "EUR", $: "USD", USD: "USD", "€": "EUR", GBP: "GBP" };

const DIRECTIVES = [
  ...["decimal-mark .", "decimal-mark ,", "D 1,000.00 EUR", "D 1.000,00 EUR", "D $1,000.00", "D 1000,00 GBP"],
  ...["commodity 1,000.00 EUR", "commodity 1.000,00 EUR", "commodity EUR", "commodity $1.000,00", "D 1,000 GBP"],
  ...["commodity EUR\n  format 1.000,00 EUR", "commodity GBP\n  ; pound\n  format GBP 1,000.00", "commodity 1000,00"],
];
const ODD_LINES = [
  ...["commodity 1000 EUR", "commodity 1,000 EUR", "commodity EUR\n  format 1.00 GBP", "D EUR", "decimal-mark ,."],
  ...["comment on this", "comment\nend comments", "Y2025", "  assets:bank  5 EUR", "alias assets=debts", "2026-03-01"],
];
const HARMLESS = [
  ...["; note", "# note", "* March", "  ; note", "account assets:bank  ; type: Asset\n  note mine", "payee Baker"],
  ...["comment\nD 1.00 GBP\n2026-01-01 no\n  a  1 EUR\n  b\nend comment", "P 2026-01-01 GBP 2 EUR"],
  ...["~ monthly\n  assets:bank  5 EUR\n  income", "= expenses\n  (budget)  *-1"],
];
const ODD_NUMBERS = [
  "1,250",
  "1.250",
  "1 250",
  "1'250",
  "12,34,567",
  "1,2,3",
  ".5",
  ",5",
  "5.",
  "1E2",
  "0,125",
  "1.250,",
];
const ODD_COMMENTS = [
  ...["  ; date:2026-03-20", "  ; [3/1]", "\n    ; paid, date: 2026/3/9 late", "  ; note: date:2026-03-20", "  ; [17]"],
  ...[
    "  ; date:soon",
    "  ; date2:2026-03-20",
    "  ; [=2026-03-20]",
    " ; near",
    "  ; update:2026-03-20",
    "\n; note",
    "\n",
  ],
];

export class RandomJournal {
  readonly isOdd: boolean;
  readonly text: string;
  /** Set in the odd journals that concentrate on directives and on numbers that depend on them. */
  readonly #isAboutMarks: boolean;
  #state: number;
  readonly #mark: string;
  /** The sums of the postings so far, in hundredths. */
  readonly #posted: { readonly account: string; readonly symbol: string; readonly cents: number }[] = [];

  constructor(seed: number) {
    this.#state = Math.imul(seed, 0x9e3779b1);
    this.isOdd = seed % 4 !== 0;
    this.#isAboutMarks = seed % 4 === 2;
    this.#mark = this.#pick([".", ","]);
    const sample = `${this.#number(100_000)} EUR`;
    const entries = ["Y 2026", this.#pick(["", `decimal-mark ${this.#mark}`, `commodity ${sample}`]), `D ${sample}`];
    const count = 1 + this.#below(4);
    for (let i = 0; i < count; i++) {
      if (this.#isAboutMarks) entries.push(this.#pick(DIRECTIVES), this.#pick(DIRECTIVES));
      entries.push(this.#odd(2, DIRECTIVES) ?? "", this.#odd(20, ODD_LINES) ?? this.#pick(HARMLESS));
      entries.push(this.#transaction(i));
    }
    entries.push(this.#odd(2, DIRECTIVES) ?? "");
    this.text = `${entries.join("\n\n")}\n`;
  }

  /** Mulberry32. A library's sequence could change with its version. */
  #below(bound: number): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), this.#state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % bound;
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#below(choices.length)] as T;
  }

  /** Picks a choice once in `oneIn` calls, and only in an odd journal that does not concentrate on marks. */
  #odd<T>(oneIn: number, choices: readonly T[]): T | undefined {
    return this.isOdd && !this.#isAboutMarks && this.#below(oneIn) === 0 ? this.#pick(choices) : undefined;
  }

  #number(cents: number): string {
    const whole = String(Math.floor(cents / 100));
    // An odd journal changes its decimal mark, so it mostly has numbers that are valid with either.
    if (this.isOdd && cents % 100 === 0 && cents !== 100_000) return whole;
    const grouped = whole.replace(/\B(?=(\d{3})+$)/g, this.#pick(["", " ", this.#mark === "." ? "," : "."]));
    return `${grouped}${this.#mark}${String(cents % 100).padStart(2, "0")}`;
  }

  #amount(cents: number, symbol: string, digits = this.#number(Math.abs(cents))): string {
    const sign = cents < 0 ? "-" : this.#pick(["", "", "+"]);
    const written = this.#odd(40, ["USD", "€"]) ?? symbol;
    return this.#pick([
      `${sign}${digits} ${written}`,
      `${sign}${written}${digits}`,
      `${written} ${sign}${digits}`,
      symbol === "EUR" ? `${sign}${digits}` : `${sign}${digits} "${written}"`,
    ]);
  }

  #assertion(account: string, symbol: string): string {
    const isInclusive = this.#below(2) === 0;
    const counts = (name: string): boolean => name === account || (isInclusive && name.startsWith(`${account}:`));
    const held = this.#posted.filter((one) => counts(one.account));
    const cents = held.reduce((sum, one) => sum + (one.symbol === symbol ? one.cents : 0), 0);
    const isAlone = held.every((one) => one.symbol === symbol);
    const marks = `${this.#pick(["=", isAlone || this.isOdd ? "==" : "="])}${isInclusive ? "*" : ""}`;
    return ` ${marks} ${this.#amount(cents + (this.#odd(10, [100]) ?? 0), symbol)}`;
  }

  #posting(symbol: string, cents: number, isWritten: boolean): string {
    const account = this.#pick(Object.keys(ACCOUNTS));
    this.#posted.push({ account, symbol, cents });
    const gap = this.#odd(40, [" ", "\t"]) ?? this.#pick(["  ", "      ", " \t"]);
    const digits = this.#isAboutMarks ? this.#pick(["1,250", "1.250"]) : this.#odd(6, ODD_NUMBERS);
    const amount = isWritten ? gap + this.#amount(cents, symbol, digits) : "";
    const assertion = isWritten && !this.#isAboutMarks && this.#below(3) === 0 ? this.#assertion(account, symbol) : "";
    const comment = this.#odd(6, ODD_COMMENTS) ?? this.#pick(["", "", "  ; tea", "\n    ; for: Orla"]);
    return `${this.#pick(["  ", "    ", "\t"])}${this.#pick(["", "", "* ", "! "])}${account}${amount}${assertion}${comment}`;
  }

  #transaction(nth: number): string {
    const day = this.#odd(3, [1, 25]) ?? 10 + nth;
    const date =
      this.#odd(30, ["2026-3/1", "2026-02-30", "26-03-01"]) ??
      this.#pick([`2026-03-${day}`, `2026/3/${day}`, `2026.03.${day}=2026.04.01`, `3/${day}`]);
    const header = `${date} ${this.#pick(["", "* ", "! (7) "])}Shop | no. ${nth}${this.#pick(["", "  ; date:2026-01-01"])}`;
    const symbol = this.#pick(["EUR", "EUR", "$", "GBP"]);
    if (nth > 0 && this.#below(6) === 0) return `${header}\n${this.#posting(symbol, 0, true)}`;
    const amounts = Array.from(
      { length: 1 + this.#below(3) },
      () => (1 + this.#below(5_000)) * this.#pick([100, -100]),
    );
    const cents = amounts.map((amount) => amount + (this.isOdd ? 0 : this.#below(100)));
    const postings = cents.map((amount) => this.#posting(symbol, amount, true));
    const rest = -cents.reduce((sum, amount) => sum + amount, 0);
    return [header, ...postings, this.#posting(symbol, rest, this.#below(this.isOdd ? 8 : 2) === 0)].join("\n");
  }
}
