/** Builds the manual into a site with navigation and search. */
import { readFileSync } from "node:fs";
import { defineConfig, type DefaultTheme, type UserConfig } from "vitepress";
import { SECTIONS } from "./sections.ts";

function titleOf(path: string): string {
  const text = readFileSync(new URL(`../${path}.md`, import.meta.url), "utf8");
  return /^# (.*)$/m.exec(text)?.[1]?.replaceAll("`", "") ?? path;
}

const config: UserConfig<DefaultTheme.Config> = defineConfig({
  title: "Narses",
  description: "Byzantine fault tolerant replication for TypeScript",
  outDir: "dist",
  cacheDir: "node_modules/.cache/vitepress",
  srcExclude: ["dist/**"],
  // Examples name addresses on the reader's own machine.
  ignoreDeadLinks: "localhostLinks",
  themeConfig: {
    search: { provider: "local" },
    // The playground is a plain file. A link with a target bypasses the site's router.
    nav: [{ text: "Playground", link: "/playground.html", target: "_self" }],
    sidebar: SECTIONS.map(({ title, folder, pages }, index) => ({
      text: title,
      collapsed: index > 0,
      items: pages.map((page) => ({ text: titleOf(`${folder}/${page}`), link: `/${folder}/${page}` })),
    })),
  },
  markdown: {
    config(markdown) {
      // A repository browser draws `mermaid` blocks by itself. On the site, the theme's Diagram component does.
      const { fence } = markdown.renderer.rules;
      markdown.renderer.rules.fence = (tokens, index, ...rest) => {
        const token = tokens[index];
        if (token?.info !== "mermaid") return fence?.(tokens, index, ...rest) ?? "";
        return `<Diagram source="${encodeURIComponent(token.content)}" />`;
      };
    },
  },
});
export default config;
