/** The entry point of the explorer page. It renders the frame and routes the URL to a view. */
import { computed, signal, type ReadonlySignal } from "@preact/signals";
import { render } from "preact";
import { useState } from "preact/hooks";
import type { JSX } from "preact";
import { Accounts } from "./accounts.tsx";
import { BlockPage, Blocks } from "./blocks.tsx";
import { Check } from "./check.tsx";
import { Cluster } from "./cluster.tsx";
import { setToken, token, tokenProblem } from "./gateway.ts";
import { demo, follow, lost, view } from "./live.ts";
import { Notices } from "./notices.tsx";
import { Pay } from "./pay.tsx";
import { PaymentFile } from "./payment-file.tsx";
import { Payments } from "./payments.tsx";
import { ReceiptPage } from "./receipt.tsx";
import { Found, SearchBox } from "./search.tsx";
import { Account } from "./statement.tsx";
import { nextTheme, theme } from "./theme.ts";
import { confirmCluster, expectsDemo, impostor, trusted } from "./trust.ts";
import { capitalised } from "./words.ts";
import "./style.css";

const hash = signal(location.hash);
addEventListener("hashchange", () => {
  hash.value = location.hash;
  scrollTo(0, 0);
});

interface Route {
  readonly name: string;
  readonly rest: string;
  readonly query: URLSearchParams;
}
const route: ReadonlySignal<Route> = computed(() => {
  const [path = "", query = ""] = hash.value.replace(/^#\/?/, "").split("?");
  const [name = "", ...rest] = path.split("/");
  try {
    return { name, rest: decodeURIComponent(rest.join("/")), query: new URLSearchParams(query) };
  } catch {
    return { name: "nothing", rest: "", query: new URLSearchParams() }; // The URL has an invalid escape.
  }
});

const VIEWS: readonly (readonly [name: string, title: string])[] = [
  ["", "Cluster"],
  ["blocks", "Blocks"],
  ["payments", "Payments"],
  ["accounts", "Accounts"],
  ["pay", "Pay"],
  ["file", "File"],
  ["verify", "Verify"],
];

const NoView = (): JSX.Element => (
  <p>
    There is no such view. <a href="#/">Back to the cluster</a>
  </p>
);

function Shown(): JSX.Element {
  const { name, rest, query } = route.value;
  const before = query.get("before");
  switch (name) {
    case "":
      return <Cluster />;
    case "blocks":
      return /^\d+$/.test(rest) ? (
        <BlockPage key={rest} seq={Number(rest)} />
      ) : (
        <Blocks before={before === null ? undefined : Number(before)} />
      );
    case "payments":
      return <Payments before={before ?? undefined} />;
    case "accounts":
      return rest === "" ? <Accounts offset={Number(query.get("offset") ?? 0)} /> : <Account key={rest} id={rest} />;
    case "receipts": {
      const [, seq, position] = /^(\d+)\/(\d+)$/.exec(rest) ?? [];
      return seq === undefined ? <NoView /> : <ReceiptPage key={rest} seq={Number(seq)} position={Number(position)} />;
    }
    case "pay":
      return <Pay />;
    case "file":
      return demo.value === undefined ? (
        <p>Only the demo takes files here. Use narses-ledger import.</p>
      ) : (
        <PaymentFile />
      );
    case "verify":
      return <Check />;
    case "search":
      return <Found before={query.get("before") ?? undefined} text={query.get("q") ?? ""} />;
    default:
      return <NoView />;
  }
}

/** Warns when the cluster file, whose keys verify everything on the page, is wrong or not yet confirmed. */
function Trust(): JSX.Element | null {
  const { by, id, cluster } = trusted.value ?? {};
  if (impostor.value !== undefined && expectsDemo())
    return (
      <p class="banner" role="status">
        The demo of this tab has ended, and another cluster runs here now. Open the new address from your terminal.
      </p>
    );
  if (impostor.value !== undefined)
    return (
      <p class="banner bad" role="alert">
        {impostor.value}
      </p>
    );
  if (by !== "unknown" || id === undefined) return null;
  return (
    <p class="banner">
      This browser sees cluster “{cluster?.name}” for the first time. Compare its id with the one that{" "}
      <code>narses-ledger serve</code> printed: <code class="id">{id}</code>{" "}
      <button type="button" class="small" onClick={() => confirmCluster("before")}>
        It is the same
      </button>
    </p>
  );
}

function Token(): JSX.Element | null {
  const [text, setText] = useState("");
  if (tokenProblem.value === undefined) return null;
  return (
    <form
      class="banner"
      onSubmit={(event) => {
        event.preventDefault();
        setToken(text);
        setText("");
      }}
    >
      <span role="alert">{capitalised(tokenProblem.value)}.</span>{" "}
      <label>
        {token.value === "" ? "Token" : "Another token"}{" "}
        <input type="password" required value={text} onInput={({ currentTarget }) => setText(currentTarget.value)} />
      </label>{" "}
      <button type="submit" class="small">
        Use it
      </button>
    </form>
  );
}

const THEME_NAMES = { system: "Auto", light: "Light", dark: "Dark" } as const;

const Page = (): JSX.Element => (
  <>
    <a
      class="skip"
      href="#main"
      onClick={(event) => {
        event.preventDefault();
        document.getElementById("main")?.focus();
      }}
    >
      Skip to content
    </a>
    <header class="top">
      <a class="name" href="#/">
        <svg viewBox="0 0 32 32" width="26" height="26" aria-hidden="true">
          <rect width="32" height="32" rx="7" />
          <path d="M9 9h14v14H9zM9 9l14 14M23 9 9 23" />
          <circle cx="9" cy="9" r="3.4" />
          <circle cx="23" cy="9" r="3.4" />
          <circle cx="9" cy="23" r="3.4" />
          <circle class="byzantine" cx="23" cy="23" r="3.4" />
        </svg>
        {view.value?.name ?? "Narses"}
      </a>
      <nav aria-label="Views">
        {VIEWS.filter(([name]) => name !== "file" || demo.value !== undefined).map(([name, title]) => (
          <a key={name} href={`#/${name}`} aria-current={route.value.name === name ? "page" : undefined}>
            {title}
          </a>
        ))}
      </nav>
      <SearchBox />
      <button
        type="button"
        class="small theme"
        onClick={nextTheme}
        aria-label={`Colours: ${THEME_NAMES[theme.value]}; change them`}
      >
        {THEME_NAMES[theme.value]}
      </button>
    </header>
    <Token />
    <Trust />
    {impostor.value === undefined && <Notices />}
    {lost.value !== undefined && impostor.value === undefined && lost.value !== tokenProblem.value && (
      <p class="banner bad" role="alert">
        Live updates have stopped: {lost.value}.
      </p>
    )}
    <main id="main" tabIndex={-1}>
      {trusted.value === undefined || impostor.value !== undefined ? (
        <p class="soft">{impostor.value === undefined && tokenProblem.value === undefined ? "Connecting…" : ""}</p>
      ) : (
        <Shown />
      )}
    </main>
    <footer>
      This browser has verified what bears a ✓, with the replicas' public keys. Everything else is the gateway's word,
      such as the state of the replicas, the results of a search, and whether a list is complete.
    </footer>
  </>
);

addEventListener("keydown", (event) => {
  const writes = event.target instanceof Element && event.target.matches("input, select, textarea");
  if (event.key !== "/" || writes || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  document.querySelector<HTMLInputElement>(".search input")?.focus();
});

render(<Page />, document.getElementById("page") as HTMLElement);
void follow();
