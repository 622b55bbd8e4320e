/**
 * Builds the explorer page into a few self-contained files. `src/gateway/site.ts` runs this build or reads its output.
 */
import { defineConfig, type UserConfig } from "vite";

const config: UserConfig = defineConfig({
  base: "./",
  resolve: { conditions: ["@narses/source", "browser", "module", "import", "default"] },
  // These are Node globals, and the packages test whether they exist.
  define: { Buffer: "undefined", process: "undefined" },
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  build: {
    outDir: "../dist/explorer",
    emptyOutDir: true,
    target: "es2022",
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
  },
});
export default config;
