/** The page `/inspect`. It shows every value as text, and its policy lets no other script or style run. */
import { hash } from "node:crypto";

const STYLE = `
:root { color-scheme: light dark; font: 15px/1.4 system-ui, sans-serif }
body { background: light-dark(#fff, #141414); margin: 0 auto; padding: 1rem; max-width: 90rem }
h1 { font-size: 1.3rem; margin: 0 }
nav, form { display: flex; flex-wrap: wrap; gap: 0.5rem 1.2rem; align-items: center; margin: 0.8rem 0 }
nav a { color: inherit; padding: 0.3rem 0; text-decoration: none }
nav a[aria-current=true] { font-weight: 600; border-bottom: 2px solid }
input, button { font: inherit }
main { overflow-x: auto }
table { border-collapse: collapse; width: 100%; margin-bottom: 0.8rem }
th, td { text-align: left; vertical-align: top; padding: 0.3rem 1rem 0.3rem 0; border-bottom: 1px solid #8884 }
td { font: 13px/1.5 ui-monospace, monospace; white-space: nowrap }
td.value { white-space: pre-wrap; overflow-wrap: anywhere; min-width: 14rem }
summary { cursor: pointer }
.bad { color: light-dark(#b00020, #ff9a9a) }`;

const SCRIPT = String.raw`
const SHORT = 200;
const byId = (id) => document.getElementById(id);
const json = (value) => JSON.stringify(value) ?? "";
const time = (ms) => new Date(ms).toJSON()?.replace("T", " ").slice(0, -5) ?? ms + " ms";
const key = (hex = "") => hex.slice(0, 16);
const outcome = ({ status, value, code, message }) => (status === "ok" ? json(value) : code + ": " + message);
const escaped = (text) => text.replace(/[\p{C}\p{Zl}\p{Zp}]/gu, (one) => "\\u{" + one.codePointAt(0).toString(16) + "}");

// A column has a title, a function that returns its text, and true if that text may be long.
const LISTS = {
  operations: {
    filter: "Party or key",
    isBad: ({ result }) => result.status !== "ok",
    columns: [
      ["Block", (one) => one.block],
      ["Time (UTC)", (one) => time(one.time)],
      ["Key", (one) => key(one.signer)],
      ["Party", (one) => one.party ?? ""],
      ["Kind", (one) => one.kind + (one.repeated ? ", repeated" : "")],
      ["Operation", (one) => (one.timer === undefined ? "" : one.timer + ": ") + json(one.operation), true],
      ["Result", (one) => outcome(one.result), true],
      ["Events", (one) => json(one.result.events), true],
    ],
  },
  rows: {
    filter: "Prefix",
    columns: [["Key", (one) => one.key, true], ["Value", (one) => json(one.value), true]],
  },
  timers: {
    columns: [
      ["Due (UTC)", (one) => time(one.at)],
      ["Id", (one) => one.id, true],
      ["Key", (one) => key(one.signer)],
      ["Operation", (one) => json(one.operation), true],
    ],
  },
  "failed-timers": {
    columns: [
      ["Block", (one) => one.seq],
      ["Time (UTC)", (one) => time(one.time)],
      ["Id", (one) => one.id, true],
      ["Refusal", outcome, true],
    ],
  },
};

const element = (name, properties) => Object.assign(document.createElement(name), properties);
const listName = () => Object.keys(LISTS).find((name) => "#" + name === location.hash) ?? "operations";

function cellOf(value, isLong) {
  const text = escaped(String(value));
  const cell = element("td", { className: isLong ? "value" : "" });
  if (text.length <= SHORT) return Object.assign(cell, { textContent: text });
  const details = cell.appendChild(element("details"));
  details.append(element("summary", { textContent: text.slice(0, SHORT) + "…" }), text.slice(SHORT));
  return cell;
}

function scopeOf({ seq, since, items }) {
  const found = items.length === 0 ? "Nothing found. " : "";
  if (since === undefined) return found + "This is the state after block " + seq + ".";
  const older = since > 1 ? " The command narses block shows older ones." : "";
  return found + (since > seq ? "No block has come after block " + seq : "This covers blocks " + since + " to " + seq) + "." + older;
}

let loading;
async function load(after) {
  loading?.abort();
  const { signal } = (loading = new AbortController());
  const name = listName();
  const { columns, isBad } = LISTS[name];
  const query = new URLSearchParams({ filter: byId("filter").value, refused: byId("refused").checked, ...(after && { after }) });
  const token = byId("token").value.trim();
  byId("items").replaceChildren();
  byId("next").hidden = true;
  Object.assign(byId("status"), { className: "", textContent: "Loading…" });
  try {
    const response = await fetch("inspect/" + name + "?" + query, { signal, headers: token ? { authorization: "Bearer " + token } : {} });
    const page = await response.json();
    if (response.status === 401) byId("login").hidden = false;
    if (response.status === 401 && !token) throw new TypeError("This gateway needs a token. Enter yours above.");
    if (!response.ok) throw new TypeError(page.error.message);
    for (const item of page.items) {
      const row = byId("items").appendChild(element("tr", { className: isBad?.(item) ? "bad" : "" }));
      row.append(...columns.map(([, textOf, isLong]) => cellOf(textOf(item), isLong)));
    }
    byId("status").textContent = scopeOf(page);
    Object.assign(byId("next"), { hidden: page.next === undefined, onclick: () => load(page.next) });
  } catch (error) {
    if (!signal.aborted) Object.assign(byId("status"), { className: "bad", textContent: error.message });
  }
}

function open() {
  const name = listName();
  const { filter, columns } = LISTS[name];
  for (const link of document.querySelectorAll("nav a")) link.ariaCurrent = link.hash === "#" + name;
  byId("titles").replaceChildren(...columns.map(([textContent]) => element("th", { textContent })));
  byId("filter-name").textContent = filter;
  byId("filter").value = "";
  byId("filter").parentElement.hidden = filter === undefined;
  byId("refused").parentElement.hidden = name !== "operations";
  load();
}

document.forms[0].onsubmit = (event) => {
  event.preventDefault();
  load();
};
byId("refused").onchange = () => load();
onhashchange = open;
open();`;

export const INSPECT_PAGE: string = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Inspect · Narses</title>
<style>${STYLE}</style>
<header>
  <h1>Inspect the application</h1>
  <nav>
    <a href="#operations">Operations</a>
    <a href="#rows">Rows</a>
    <a href="#timers">Pending timers</a>
    <a href="#failed-timers">Failed timers</a>
  </nav>
  <form>
    <label id="login" hidden>Token <input id="token" type="password" autocomplete="off"></label>
    <label><span id="filter-name"></span> <input id="filter" spellcheck="false"></label>
    <label><input id="refused" type="checkbox"> Only refusals</label>
    <button>Show</button>
  </form>
  <p id="status" role="status"></p>
</header>
<main tabindex="0">
  <table><thead><tr id="titles"></tr></thead><tbody id="items"></tbody></table>
  <button id="next" hidden>Next page</button>
</main>
<script type="module">${SCRIPT}</script>
</html>
`;

const only = (text: string): string => `'sha256-${hash("sha256", text, "base64")}'`;

export const INSPECT_HEADERS: Readonly<Record<string, string>> = {
  "content-type": "text/html; charset=utf-8",
  "content-security-policy":
    `default-src 'none'; script-src ${only(SCRIPT)}; style-src ${only(STYLE)}; connect-src 'self'; ` +
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
};
