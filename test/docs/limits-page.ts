/**
 * Generates the pages of settings and limits from the source. Settings are the parameters of a cluster and the options
 * with defaults. Limits are the constants whose names mark them as bounds. The comment of each explains what it is for
 * and what happens when it is reached.
 */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { SWITCHES, type Switch } from "@narses/core";
import { APP_KEY_BYTES_MAX } from "../../packages/execution/src/state/state-keys.ts";
import { CHOSEN_PARAMETERS, USER_LIMITS } from "./for-users.ts";
import { page, table } from "./markdown.ts";

export interface Bound {
  readonly name: string;
  readonly value: string;
  readonly where: string;
  readonly text: string;
}

const root = fileURLToPath(new URL("../..", import.meta.url));
const PACKAGES = [
  "core",
  "crypto",
  "wire",
  "pbft",
  "crash",
  "paxos",
  "raft",
  "storage",
  "network",
  "membership",
  "execution",
  "runtime",
  "host",
  "client",
  "admin",
  "gateway",
  "coordination",
] as const;

function sourcesOf(dir: string): readonly string[] {
  return readdirSync(dir)
    .sort()
    .flatMap((name) => {
      const path = join(dir, name);
      if (statSync(path).isDirectory()) return sourcesOf(path);
      return name.endsWith(".ts") ? [path] : [];
    });
}

const parse = (path: string): ts.SourceFile =>
  ts.createSourceFile(path, readFileSync(path, "utf8"), ts.ScriptTarget.ES2022, true);
const where = (path: string): string =>
  relative(root, path)
    .replaceAll(sep, "/")
    .replace(/^packages\//, "")
    .replace("/src/", "/");

/** Returns the doc comment of a declaration as one line. */
function comment(node: ts.Node): string {
  const docs = ts.getJSDocCommentsAndTags(node).map((doc) => doc.getText());
  return docs
    .join(" ")
    .replace(/^\/\*\*|\*\/$/g, "")
    .replace(/\n\s*\*/g, " ")
    .replace(/\s+/g, " ")
    .trim();
}

/** Matches the names of bounds. Layout sizes and unit conversions do not match. */
const NAME = /_(MAX|MIN)(_DEFAULT)?$|_(MAX)_[A-Z]+$|_DEFAULT$|_(PER_TICK|BURST_BYTES|TICKS|WINDOW)$/;

/** The values of the listed limits that the source computes from other constants. */
const COMPUTED: Readonly<Record<string, number>> = { APP_KEY_BYTES_MAX };

function constants(path: string): readonly Bound[] {
  const found: Bound[] = [];
  let shared = "";
  for (const statement of parse(path).statements) {
    // A declaration right below another one, without a line between them, shares its comment.
    const apart = /^\s*\n\s*\n/.test(statement.getFullText());
    shared = comment(statement) || (apart ? "" : shared);
    if (!ts.isVariableStatement(statement)) continue;
    for (const { name, initializer } of statement.declarationList.declarations) {
      const id = name.getText();
      if (!/^[A-Z][A-Z0-9_]*$/.test(id) || !NAME.test(id) || initializer === undefined) continue;
      const value = readable(String(COMPUTED[id] ?? initializer.getText()));
      found.push({ name: id, value, where: where(path), text: shared });
    }
  }
  return found;
}

/** Returns the fields of an interface, with their default values from the named object. */
function fields(path: string, interfaceName: string, defaultsName: string): readonly Bound[] {
  const file = parse(path);
  const defaults = new Map<string, string>();
  const found: Bound[] = [];
  for (const statement of file.statements) {
    if (!ts.isVariableStatement(statement)) continue;
    for (const { name, initializer } of statement.declarationList.declarations) {
      if (name.getText() !== defaultsName || initializer === undefined || !ts.isObjectLiteralExpression(initializer))
        continue;
      for (const property of initializer.properties)
        if (ts.isPropertyAssignment(property))
          defaults.set(property.name.getText(), readable(property.initializer.getText()));
    }
  }
  for (const statement of file.statements) {
    if (!ts.isInterfaceDeclaration(statement) || statement.name.text !== interfaceName) continue;
    for (const member of statement.members) {
      const name = member.name?.getText() ?? "";
      found.push({ name, value: defaults.get(name) ?? "", where: where(path), text: comment(member) });
    }
  }
  return found;
}

/** Formats a number for reading. For example, `64 << 20` becomes "64 Mi". */
function readable(expression: string): string {
  const shifted = /^(\d+) << (10|20|30)$/.exec(expression);
  if (shifted !== null) return `${shifted[1] ?? ""} ${{ 10: "Ki", 20: "Mi", 30: "Gi" }[shifted[2] ?? ""] ?? ""}`;
  if (/^[\d_]+$/.test(expression)) return Number(expression.replaceAll("_", "")).toLocaleString("en-GB");
  return `\`${expression}\``;
}

export interface Section {
  readonly title: string;
  readonly intro: string;
  readonly bounds: readonly Bound[];
}

const at = (path: string): string => join(root, "packages", path);

function find(bounds: readonly Bound[], key: string): Bound {
  const path = key.split("/");
  const name = path.pop();
  const found = bounds.filter((bound) => bound.name === name && bound.where.startsWith(path.join("/")));
  if (found[0] !== undefined && found.length === 1) return found[0];
  throw new RangeError(`${key} matches ${found.length} declarations; correct its entry in test/docs/for-users.ts`);
}

export function settingSections(): readonly Section[] {
  const parameters = fields(at("core/src/config/parameters.ts"), "Parameters", "DEFAULT_PARAMETERS").map(
    (parameter) => {
      const row = SWITCHES.find(({ name }) => name === parameter.name);
      return row === undefined ? parameter : { ...parameter, value: readable(String(row.current ?? row.absent)) };
    },
  );
  return [
    {
      title: "Parameters that you choose",
      intro:
        "These depend on your application and your network. Set them with `init --set NAME=VALUE`. All parameters are\n" +
        "in the cluster file, and are the same on every replica. A tick lasts 10 ms.",
      bounds: CHOSEN_PARAMETERS.map((name) => find(parameters, name)),
    },
    {
      title: "Advanced parameters",
      intro: "These tune the protocol. Keep their defaults unless a measurement or a runbook gives you a reason.",
      bounds: parameters.filter(({ name }) => !CHOSEN_PARAMETERS.includes(name)),
    },
    {
      title: "Limits of connections",
      intro: "These bound the connections of every replica and client.",
      bounds: fields(at("network/src/limits.ts"), "NetworkLimits", "DEFAULT_LIMITS"),
    },
    {
      title: "Options of a client",
      intro: "Pass these as `limits` to `connect`. A default that depends on the cluster is given in the text.",
      bounds: fields(at("client/src/options.ts"), "Limits", ""),
    },
    {
      title: "Timeouts of a client",
      intro: "Pass these as `timeouts` to `connect`, in milliseconds.",
      bounds: fields(at("client/src/options.ts"), "Timeouts", "DEFAULT_TIMEOUTS"),
    },
  ];
}

export const allLimits = (): readonly Bound[] =>
  PACKAGES.flatMap((name) => sourcesOf(at(`${name}/src`)).flatMap(constants));

const switchRow = ({ name, absent, without = "nothing" }: Switch): readonly string[] => [
  `\`${name}\``,
  readable(String(absent)),
  without,
];

export const settingsPage = (): string =>
  page(
    "Settings",
    "This page lists the tunable parameters. [Configuration](configuration.md) describes the files that hold them.",
    "## Switches",
    "`init` turns on the switches in this table. The defaults on this page are those that a new cluster gets.\n" +
      "A cluster keeps the switches with which it was created, until a plan [adopts later ones](../operate/upgrades.md).",
    table(
      ["switch", "value if the file omits it", "what happens without it"],
      SWITCHES.filter(({ current }) => current !== undefined).map(switchRow),
    ),
    "The ledger and the services add their own settings. A new ledger or service gets its newest rules.",
    ...settingSections().flatMap(({ title, intro, bounds }) => [
      `## ${title}`,
      intro,
      table(
        ["setting", "default", "meaning"],
        bounds.map(({ name, value, text }) => [`\`${name}\``, value, text]),
      ),
    ]),
  );

export const limitsPage = (limits: readonly Bound[]): string =>
  page(
    "Limits",
    "This page lists the fixed limits that an application or an operator can meet. [Settings](settings.md) lists the ones\n" +
      "that you can change. Internal queues and caches have limits too, which the comments in the source explain.",
    ...Object.entries(USER_LIMITS).flatMap(([topic, keys]) => [
      `## ${topic}`,
      table(
        ["limit", "value", "meaning"],
        keys.map((key) => find(limits, key)).map(({ name, value, text }) => [`\`${name}\``, value, text]),
      ),
    ]),
  );
