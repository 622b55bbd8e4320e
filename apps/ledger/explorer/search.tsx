/** Search over blocks, accounts and payments. */
import type { JSX } from "preact";
import type { Found as Answer, Hit } from "../src/gateway/api.ts";
import { get } from "./gateway.ts";
import { HistoryNote, historyState } from "./history-note.tsx";
import { Card, Problem, useLoaded } from "./parts.tsx";

export const SearchBox = (): JSX.Element => (
  <form
    class="search"
    role="search"
    onSubmit={(event) => {
      event.preventDefault();
      const text = new FormData(event.currentTarget).get("q");
      if (typeof text === "string" && text.trim() !== "")
        location.hash = `#/search?q=${encodeURIComponent(text.trim())}`;
    }}
  >
    <input
      type="search"
      name="q"
      placeholder="Search  /"
      aria-label="Search accounts, references, blocks"
      maxLength={100}
    />
  </form>
);

const targetOf = ({ kind, seq, account }: Hit): string =>
  kind === "account" ? `#/accounts/${encodeURIComponent(account ?? "")}` : `#/blocks/${seq}`;

/** While nothing matches, the page goes on to earlier payments by itself, with at most this many requests. */
const SEARCH_REQUESTS_MAX = 10;

const pathOf = (text: string, before: string | undefined): string =>
  `search?${new URLSearchParams({ q: text, ...(before !== undefined && { before }) }).toString()}`;

async function search(text: string, before: string | undefined, abort: AbortSignal): Promise<Answer> {
  let answer = await get<Answer>(pathOf(text, before), abort);
  for (let i = 1; i < SEARCH_REQUESTS_MAX && answer.hits.length === 0 && answer.before !== undefined; i++)
    answer = await get<Answer>(pathOf(text, answer.before), abort);
  return answer;
}

export function Found({ text, before }: { readonly text: string; readonly before: string | undefined }): JSX.Element {
  const found = useLoaded((abort) => search(text, before, abort), [text, before, historyState.value]);
  return (
    <Card
      title={
        <>
          Search: <bdi>{text}</bdi>
        </>
      }
    >
      {found.state === "failed" && <Problem error={found.error} />}
      <HistoryNote of={found.value} />
      <ul class="hits">
        {found.value?.hits.map((hit) => (
          <li key={`${hit.kind} ${hit.seq} ${hit.text}`}>
            <span class="badge">{hit.kind === "movement" ? "payment" : hit.kind}</span>{" "}
            <a href={targetOf(hit)}>
              <bdi>{hit.text}</bdi>
            </a>{" "}
            <bdi class="soft">{hit.name}</bdi>
          </li>
        ))}
      </ul>
      {found.state === "here" && found.value.hits.length === 0 && <p class="soft">No matches.</p>}
      {found.value?.truncated === true && (
        <p class="soft">
          The search reached its limit, so there may be more matches.{" "}
          {found.value.before === undefined ? (
            "To find an account, type the beginning of its id."
          ) : (
            <a href={`#/${pathOf(text, found.value.before)}`}>Search earlier payments</a>
          )}
        </p>
      )}
    </Card>
  );
}
