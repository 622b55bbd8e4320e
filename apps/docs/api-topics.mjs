/** Divides the names of the main entry among several pages, because they are too many for one. */
import { DeclarationReflection, ReflectionKind } from "typedoc";

/** A name belongs to the first topic that matches the package and the file which declare it. */
const TOPICS = [
  ["Applications", /core\/src\/application\/(typed-application|definition|standard-schema|log-app|table|key-range)/],
  ["State machines", /core\/src\/application\/application|execution\/src/],
  ["Clients", /client\/src\/(app-client|client-api|options)|connect\/src\/connect/],
  ["Requests and events", /client\/src\/(submit|reads|events|sessions|gateway|live)/],
  ["Mirrors", /mirror\/src\/follow|connect\/src\/(follow|copy-state)|client\/src\/blocks/],
  ["Proofs", /client\/src\/verify|mirror\/src|\/(receipt|evidence)\./],
  ["Keys", /crypto\/src|client\/src\/(support\/signing|connection\/access)/],
  ["Replicas", /host\/src\/(home|start)|rules\/src/],
  ["Configuration", /core\/src\/\w+\/(config|parameters|engines|quorum|origin)|membership\/src\/cluster-file/],
  ["Reconfiguration", /membership\/src|client\/src\/(epochs|cluster)/],
  ["Monitoring", /\/(diagnostics|telemetry|offline)\/|core\/src\/ports\/tracer/],
  ["Ports", /network\/src|core\/src\/ports\/ports|runtime\/src\/base/],
  ["Errors and helpers", /core\/src\/\w+\/(errors|assert|hex|ids|reject)|client\/src/],
  ["Engines and messages", /./],
];

/** Maps the path of each topic's page to its title. */
export const TOPIC_TITLES = new Map(TOPICS.map(([title]) => [pageOf(title), title]));

function pageOf(title) {
  return `narses/${title.toLowerCase().replaceAll(" ", "-")}`;
}

/** Moves each name into the module of its topic, and returns these modules. TypeDoc writes a page for each module. */
export function splitMainEntry(project) {
  const main = project.getChildByName("index");
  const modules = TOPICS.map(([title]) => new DeclarationReflection(pageOf(title), ReflectionKind.Module, project));
  for (const module of modules) {
    project.registerReflection(module);
    project.addChild(module);
  }
  for (const child of [...main.children]) {
    const { packageName, packagePath } = project.getSymbolIdFromReflection(child);
    main.removeChild(child);
    child.parent = modules[TOPICS.findIndex(([, files]) => files.test(`${packageName}/${packagePath}`))];
    child.parent.addChild(child);
  }
  return modules;
}

/** Returns the page of the main entry, which lists its names by topic. */
export function mainPage(modules, urlOf) {
  const sections = modules.map((module) => {
    const links = module.children.map((child) => `[\`${child.name}\`](${urlOf(child)})`);
    return `## ${TOPIC_TITLES.get(module.name)}\n\n${links.sort((a, b) => a.localeCompare(b, "en")).join(",\n")}\n`;
  });
  const lead = "These are all names of the main entry. Most applications need only [a few of them](../api.md).\n";
  return ["# narses\n", lead, ...sections].join("\n");
}
