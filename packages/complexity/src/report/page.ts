/** Writes the counts as one web page, which needs no scripts and no other files. It holds no text of the user's. */
import { COSTS, PROTOCOLS, type Protocol, type Row } from "../costs.ts";
import { grouped, plotOf, STYLES } from "./plot.ts";

const STYLE = `
body { font: 15px/1.5 system-ui, sans-serif; color: #222; background: white; max-width: 64rem; margin: 2rem auto; padding: 0 1rem; }
.plots { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr)); gap: 1rem 2rem; }
.legend { display: flex; flex-wrap: wrap; gap: 0.3rem 1.6rem; padding: 0; list-style: none; }
.scrolls { overflow-x: auto; }
figure { margin: 0; }
figcaption { font-weight: 600; }
figcaption::first-letter { text-transform: uppercase; }
table { border-collapse: collapse; width: 100%; font-variant-numeric: tabular-nums; }
th, td { padding: 0.25rem 0.6rem; border-bottom: 1px solid #ddd; text-align: right; }
th:first-child, td:first-child { text-align: left; }
mark { background: #fdd; }`;

function legendOf(protocol: Protocol): string {
  const { colour, dashes, radius } = STYLES[protocol];
  const sample = `<path d="M0 8H40" stroke-dasharray="${dashes}"/><circle cx="20" cy="8" r="${radius}"/>`;
  const { title, messages } = PROTOCOLS[protocol];
  return `<li><svg width="40" height="16" stroke="${colour}" stroke-width="2" fill="none">${sample}</svg> ${title}: ${messages}</li>`;
}

function lineOf({ protocol, n, counted, closedForm }: Row): string {
  const cells = COSTS.map(([name]) =>
    counted[name] === closedForm[name]
      ? grouped(counted[name])
      : `<mark>${grouped(counted[name])}, but the closed form gives ${grouped(closedForm[name])}</mark>`,
  );
  return `<tr>${[PROTOCOLS[protocol].title, n, ...cells].map((cell) => `<td>${cell}</td>`).join("")}</tr>`;
}

/** All rows must have the same load and the same number of crashed backups. `generator` names the command. */
export function toPage(rows: readonly [Row, ...Row[]], generator: string): string {
  const [{ operations, payloadBytes, crashed }] = rows;
  const figures = COSTS.flatMap(([name, title]) => {
    const plot = plotOf(rows, name, title);
    return plot === undefined ? [] : `<figure><figcaption>${title}</figcaption>${plot}</figure>`;
  });
  const headings = ["engine", "n", ...COSTS.map(([, title]) => title)].map((title) => `<th>${title}</th>`);
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="generator" content="${generator}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>The cost of one batch</title>
<style>${STYLE}</style>
<h1>The cost of one batch</h1>
<p>Operations in the batch: ${operations}, of ${grouped(payloadBytes)} bytes each. Backups that have crashed: ${crashed}.</p>
<p>The real engines ran on a network where every message takes one delay. Rings are counted values, and lines join the
closed forms. The counts cover what passes between the replicas, summed over all of them. The delays run from the client's
request to its answer. Raft and Multi-Paxos sign nothing. The legend gives the messages of a batch without faults.</p>
<ul class="legend">${[...new Set(rows.map(({ protocol }) => protocol))].map(legendOf).join("")}</ul>
<div class="plots">${figures.join("\n")}</div>
<h2>Counted values</h2>
<div class="scrolls"><table><tr>${headings.join("")}</tr>${rows.map(lineOf).join("\n")}</table></div>
</html>
`;
}
