/** Small components that several views share. Text is always inserted as text, never as markup. */
import { useEffect, useState } from "preact/hooks";
import type { ComponentChildren, JSX } from "preact";
import { Refused, token } from "./gateway.ts";
import type { Check } from "./proofs.ts";

type Node = JSX.Element;

export const short = (hash: string): string => `${hash.slice(0, 10)}…`;
const TIME = new Intl.DateTimeFormat("en-GB", { hour: "2-digit", minute: "2-digit", second: "2-digit" });
const DAY = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short", year: "numeric" });
export const timeOf = (ms: number): string => (ms === 0 ? "–" : TIME.format(ms));
/** Formats a time, and includes the date unless it is today. */
export const whenOf = (ms: number): string =>
  DAY.format(ms) === DAY.format(Date.now()) ? timeOf(ms) : `${DAY.format(ms)} ${timeOf(ms)}`;
/** 1234567.50 → 1,234,567.50 */
export const grouped = (amount: string): string =>
  amount.replace(
    /^(-?)(\d+)/,
    (_, sign: string, digits: string) => sign + digits.replace(/\B(?=(\d{3}){1,20}$)/g, ","),
  );
export const count = (n: number, one: string, many: string = `${one}s`): string => `${n} ${n === 1 ? one : many}`;

export const Hash = ({ of }: { readonly of: string }): Node => (
  <code class="hash" title={of}>
    {short(of)}
  </code>
);
/** Shows a reference and a memo. User text may be right-to-left, so it is isolated with `bdi`. */
export const Texts = ({
  reference,
  memo,
}: {
  readonly reference?: string | undefined;
  readonly memo?: string | undefined;
}): Node => (
  <>
    {reference !== undefined && <bdi class="reference">{reference}</bdi>}
    {reference !== undefined && memo !== undefined && " · "}
    {memo !== undefined && <bdi>{memo}</bdi>}
  </>
);
export const BlockLink = ({ seq }: { readonly seq: number }): Node => <a href={`#/blocks/${seq}`}>{seq}</a>;

/** Links to an account. Issuance accounts, which hold the money that is not in circulation, get no link. */
export const AccountLink = ({ id }: { readonly id: string }): Node =>
  id.startsWith("issuance.") ? (
    <span class="soft">{id}</span>
  ) : (
    <a class="account" title={id} href={`#/accounts/${encodeURIComponent(id)}`}>
      <bdi>{id}</bdi>
    </a>
  );

/** Shows whether a check passed, failed or has no result. */
export const Mark = ({
  holds,
  children,
}: {
  readonly holds: boolean | undefined;
  readonly children?: ComponentChildren;
}): Node => (
  <span class={`mark ${holds === undefined ? "open" : holds ? "good" : "bad"}`}>
    {holds === undefined ? "…" : holds ? "✓" : "✗"}
    {children !== undefined && <> {children}</>}
  </span>
);

export const Checks = ({ checks }: { readonly checks: readonly Check[] }): Node => (
  <ul class="checks">
    {checks.map(({ text, holds, problem }) => (
      <li key={text}>
        <Mark holds={holds} />{" "}
        <span class={holds === undefined ? "soft" : ""}>
          {text}
          {problem !== undefined && <em>: {problem}</em>}
        </span>
      </li>
    ))}
  </ul>
);

/** Shows a list of checks in a `details` element, which also works with the keyboard. */
export const Proven = ({
  checks,
  label = "verified in this browser",
  open = false,
}: {
  readonly checks: readonly Check[];
  readonly label?: string;
  readonly open?: boolean;
}): Node => {
  const holds = checks.every((check) => check.holds === true);
  return (
    <details class="proof" open={open || !holds}>
      <summary>
        <Mark holds={holds}>{holds ? label : "does NOT verify: do not rely on it"}</Mark>
      </summary>
      <Checks checks={checks} />
    </details>
  );
};

export const Problem = ({ error }: { readonly error: unknown }): Node => (
  <p class="problem" role="alert">
    {error instanceof Error ? error.message : String(error)}
    {error instanceof Refused && <code> {error.code}</code>}
  </p>
);

export const Card = ({
  title,
  aside,
  children,
  id,
}: {
  readonly title: ComponentChildren;
  readonly aside?: ComponentChildren;
  readonly children: ComponentChildren;
  readonly id?: string;
}): Node => (
  <section class="card" id={id}>
    <header>
      <h2>{title}</h2>
      {aside !== undefined && <div class="aside">{aside}</div>}
    </header>
    {children}
  </section>
);

export type Loaded<T> =
  | { readonly state: "loading"; readonly value?: T }
  | { readonly state: "here"; readonly value: T }
  | { readonly state: "failed"; readonly error: unknown; readonly value?: T };

/** Runs `load` again whenever `keys` or the token change. The previous value stays available while the new one loads. */
export function useLoaded<T>(load: (abort: AbortSignal) => Promise<T>, keys: readonly unknown[]): Loaded<T> {
  const [loaded, setLoaded] = useState<Loaded<T>>({ state: "loading" });
  useEffect(() => {
    const abort = new AbortController();
    setLoaded(({ value }) => ({ state: "loading", ...(value !== undefined && { value }) }));
    load(abort.signal).then(
      (value) => void (abort.signal.aborted || setLoaded({ state: "here", value })),
      (error: unknown) => void (abort.signal.aborted || setLoaded({ state: "failed", error })),
    );
    return () => abort.abort();
  }, [...keys, token.value]);
  return loaded;
}
