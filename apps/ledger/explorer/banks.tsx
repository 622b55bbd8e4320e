/** Shows the demo's banks with their replicas and their money, and who may issue money. */
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import type { DemoBank } from "../src/gateway/api.ts";
import type { AccountsAnswer, GrantsAnswer, SummaryAnswer } from "../src/state-machine/questions.ts";
import { ask } from "./ask.ts";
import { Refused } from "./gateway.ts";
import { changed, view } from "./live.ts";
import { count, grouped, Mark, Problem, useLoaded } from "./parts.tsx";
import { accountsOf, Sums } from "./positions.tsx";
import { capitalised, listed } from "./words.ts";

/** The banks open their accounts first, so one page has all their customers. It may lack later stand-ins. */
const ACCOUNTS = { type: "accounts", offset: 0, limit: 250 } as const;

type Books = AccountsAnswer & GrantsAnswer & Pick<SummaryAnswer, "assets"> & { readonly seq: number };

async function loadBooks(abort: AbortSignal): Promise<Books> {
  const fresh = `atLeast=${changed.value}`;
  const [accounts, grants, summary] = await Promise.all([
    ask<AccountsAnswer>(`accounts?limit=${ACCOUNTS.limit}&${fresh}`, ACCOUNTS, abort),
    ask<GrantsAnswer>(`grants?${fresh}`, { type: "grants" }, abort),
    ask<SummaryAnswer>(`summary?${fresh}`, { type: "summary" }, abort),
  ]);
  return { ...accounts.result, ...grants.result, assets: summary.result.assets, seq: accounts.seq };
}

function Bank({ name, replicas, books }: DemoBank & { readonly books: Books | undefined }): JSX.Element {
  const keys = books?.parties.find((party) => party.name === name)?.keys ?? [];
  const own = accountsOf(keys, books?.accounts ?? []);
  const issued = books?.assets.filter(({ issuer }) => keys.includes(issuer)) ?? [];
  return (
    <li class="bank">
      <h2>
        {name}
        {issued.length > 0 && <span class="badge">issues {issued.map(({ code }) => code).join(", ")}</span>}
      </h2>
      <p class="money">{own.length === 0 ? "…" : <Sums of={own} />}</p>
      <p class="soft">
        {own.length > 0 && `${count(own.length, "account")} · `}
        runs {replicas.length === 0 ? "no replica" : listed(replicas)}
      </p>
    </li>
  );
}

function Powers({ assets, parties, seq, accounts, total }: Books): JSX.Element {
  const issuers = assets.map(({ code, issuer, supply }) => {
    const name = parties.find(({ keys }) => keys.includes(issuer))?.name ?? `the key ${issuer}`;
    return `Only ${name} may issue ${code}, and ${grouped(supply)} ${code} exist. `;
  });
  const powers = view.value?.notices?.filter(({ kind }) => kind === "power") ?? [];
  return (
    <details class="powers">
      <summary>
        {issuers}
        <Mark holds /> The balances are proven as of block {seq}.
        {accounts.length < total && ` They cover the first ${accounts.length} of ${total} accounts.`}
      </summary>
      <p>Every bank sees every payment. The gateway reports these powers:</p>
      <ul>
        {powers.map(({ text }) => (
          <li key={text}>{capitalised(text)}.</li>
        ))}
      </ul>
    </details>
  );
}

export function Banks({ banks }: { readonly banks: readonly DemoBank[] }): JSX.Element {
  const loaded = useLoaded(loadBooks, [changed.value]);
  // The replicas prove nothing while they lack a quorum. The last balances then stay, and the headline explains why.
  const books = useRef<Books | undefined>(undefined);
  books.current = loaded.value ?? books.current;
  return (
    <section class="books" aria-label="The banks">
      <ul class="banks">
        {banks.map((bank) => (
          <Bank key={bank.name} {...bank} books={books.current} />
        ))}
      </ul>
      {books.current === undefined ? (
        <p class="powers soft">Waiting for the replicas to prove the balances…</p>
      ) : (
        <Powers {...books.current} />
      )}
      {loaded.state === "failed" && !(loaded.error instanceof Refused) && <Problem error={loaded.error} />}
    </section>
  );
}
