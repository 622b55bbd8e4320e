/** Finds and lists the accounts of the visitor's key, and opens further ones. */
import { computed, signal } from "@preact/signals";
import { useRef, useState } from "preact/hooks";
import type { JSX } from "preact";
import type { SigningKey } from "narses/client";
import type { Owned } from "../src/gateway/api.ts";
import type { AccountAnswer } from "../src/state-machine/questions.ts";
import { balances } from "./accounts.tsx";
import { ask } from "./ask.ts";
import { causeOf, get, post } from "./gateway.ts";
import { changed, demo, lost, showFrom, view } from "./live.ts";
import { AccountLink, Card, count, Problem, useLoaded } from "./parts.tsx";
import { submit } from "./submit.ts";

/** The number of accounts whose balances are shown. The replicas order a question for each, after every change. */
const BALANCES_MAX = 10;

/** A question that has failed in an outage is asked again when this changes. */
const isHealthy = computed(() => view.value?.healthy === true && lost.value === undefined);

interface Found extends Owned {
  /** The first of the accounts, with their proven balances. */
  readonly proven: readonly AccountAnswer[];
}

export interface Own {
  /** The last answer. It stays while the replicas are unreachable. */
  readonly found: Found | undefined;
  /** Why the last answer may be out of date. */
  readonly error: unknown;
  readonly isLoading: boolean;
  readonly askAgain: () => void;
}

async function findAccounts(publicKey: string, abort: AbortSignal): Promise<Found> {
  const fresh = `atLeast=${changed.value}`;
  const owned = await get<Owned>(`owners/${publicKey}?${fresh}`, abort);
  const answers = await Promise.all(
    owned.accounts
      .slice(0, BALANCES_MAX)
      .map((id) => ask<AccountAnswer>(`accounts/${encodeURIComponent(id)}?${fresh}`, { type: "account", id }, abort)),
  );
  const proven = answers.map(({ result }) => result);
  const foreign = proven.find(({ owner }) => owner !== publicKey);
  if (foreign !== undefined) throw new TypeError(`the gateway lists ${foreign.id}, which belongs to another key`);
  return { ...owned, proven };
}

export function useOwnAccounts(publicKey: string): Own {
  const [tries, setTries] = useState(0);
  const last = useRef<Found>(undefined);
  const loaded = useLoaded(
    (abort) => findAccounts(publicKey, abort),
    [publicKey, changed.value, isHealthy.value, tries],
  );
  last.current = loaded.value ?? last.current;
  return {
    found: last.current,
    error: loaded.state === "failed" ? loaded.error : undefined,
    isLoading: loaded.state === "loading",
    askAgain: () => setTries(tries + 1),
  };
}

/** The state of the demo's work on an account for a new key. */
const welcoming = signal<{ readonly isBusy: boolean; readonly error?: unknown }>({ isBusy: false });

/** Has the demo open and fund an account for the key. Repeating the call issues no further money. */
export async function welcome(publicKey: string): Promise<void> {
  welcoming.value = { isBusy: true };
  try {
    showFrom((await post<{ readonly seq: number }>("demo/welcome", { publicKey })).seq);
    welcoming.value = { isBusy: false };
  } catch (error) {
    welcoming.value = { isBusy: false, error };
  }
}

/** Explains why the key's accounts are missing or out of date. Only an answer can show that the key has none. */
export function AccountsNote({
  own,
  publicKey,
}: {
  readonly own: Own;
  readonly publicKey: string;
}): JSX.Element | null {
  const { found, error, isLoading, askAgain } = own;
  if (error !== undefined)
    return (
      <p class="incomplete" role="status">
        Your accounts cannot be read at the moment{found?.total ? ", so the balances may be out of date" : ""}:{" "}
        {causeOf(error)}.{" "}
        <button type="button" class="small" onClick={askAgain}>
          Ask again
        </button>
      </p>
    );
  if (found !== undefined && found.total > 0) return null;
  if (welcoming.value.isBusy) return <p class="soft">The banks are opening your account…</p>;
  if (found === undefined || isLoading) return <p class="soft">Asking the replicas for your accounts…</p>;
  if (demo.value === undefined)
    return (
      <p class="soft">
        The gateway finds no account of this key. An admin can add the key with{" "}
        <code>narses-ledger member set {publicKey} --role member</code>, and open an account for it with{" "}
        <code>narses-ledger account create ID --owner {publicKey}</code>.
      </p>
    );
  return (
    <>
      <p>
        This key has no account yet.{" "}
        <button type="button" class="small" onClick={() => void welcome(publicKey)}>
          Open an account
        </button>
      </p>
      {welcoming.value.error !== undefined && <Problem error={welcoming.value.error} />}
    </>
  );
}

export function OwnAccounts({ found, signer }: { readonly found: Found; readonly signer: SigningKey }): JSX.Element {
  const { accounts, proven, total } = found;
  const [problem, setProblem] = useState<string | undefined>(undefined);
  const [busy, setBusy] = useState(false);
  const open = async (id: string): Promise<void> => {
    setProblem(undefined);
    setBusy(true);
    const { status, seq, message } = await submit({ type: "account.create", id }, signer);
    if (status === "ok") showFrom(seq ?? 0);
    else setProblem(message ?? "The replicas did not confirm the account. Try again.");
    setBusy(false);
  };
  return (
    <Card id="own-accounts" title="Your accounts">
      <ul class="own">
        {proven.map((account) => (
          <li key={account.id}>
            <AccountLink id={account.id} /> <span>{balances(account)}</span>
          </li>
        ))}
      </ul>
      {total > proven.length && (
        <details class="more">
          <summary>The gateway lists {count(total - proven.length, "more account")}</summary>
          <ul class="own">
            {accounts.slice(proven.length).map((id) => (
              <li key={id}>
                <AccountLink id={id} />
              </li>
            ))}
          </ul>
          {total > accounts.length && <p class="soft">The search finds the others.</p>}
        </details>
      )}
      <form
        class="form"
        onSubmit={(event) => {
          event.preventDefault();
          const id = new FormData(event.currentTarget).get("account");
          if (typeof id === "string") void open(id.trim());
        }}
      >
        <label key={total}>
          <span>Id of a new account</span>
          <input name="account" autocomplete="off" required defaultValue={`${accounts[0]}.${total + 1}`} />
        </label>
        <button type="submit" disabled={busy}>
          Open another account
        </button>
        {problem !== undefined && <Problem error={problem} />}
      </form>
    </Card>
  );
}
