/** Generates the pages in reference/api from the comments of the public entries, for the site and for the package. */
import { readFileSync, rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { Application } from "typedoc";
import { load as markdown } from "typedoc-plugin-markdown";

process.chdir(fileURLToPath(new URL("../../", import.meta.url)));
const { exports } = JSON.parse(readFileSync("package.json", "utf8"));
const out = "apps/docs/reference/api";

const typedoc = await Application.bootstrapWithPlugins({
  name: "API",
  entryPoints: Object.values(exports).flatMap((entry) => entry["@narses/source"] ?? []),
  tsconfig: "apps/docs/typedoc.tsconfig.json",
  plugin: [markdown],
  out,
  logLevel: "Warn",
  router: "module",
  readme: "none",
  entryFileName: "entries",
  skipErrorChecking: true,
  disableSources: true,
  excludeExternals: true,
  excludePrivate: true,
  hidePageHeader: true,
  hideBreadcrumbs: true,
  useCodeBlocks: true,
  useHTMLAnchors: true,
  sanitizeComments: true,
  parametersFormat: "table",
  interfacePropertiesFormat: "table",
  classPropertiesFormat: "table",
  typeDeclarationFormat: "table",
  validation: {
    notExported: false,
    invalidLink: false,
  },
  pageTitleTemplates: { module: ({ name }) => (name === "index" ? "narses" : `narses/${name.replace("-", "/")}`) },
});
const project = await typedoc.convert();
if (project !== undefined) await typedoc.generateOutputs(project);
// reference/api.md takes the place of TypeDoc's list of entries.
rmSync(`${out}/entries.md`, { force: true });
if (project === undefined || typedoc.logger.hasErrors()) process.exitCode = 1;
