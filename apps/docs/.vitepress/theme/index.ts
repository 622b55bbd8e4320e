/** The default theme, with a component that draws Mermaid diagrams in the reader's browser. */
import { useData, type Theme } from "vitepress";
import DefaultTheme from "vitepress/theme";
import { defineComponent, h, onMounted, ref, watchEffect } from "vue";
import "./code-blocks.css";

let diagrams = 0;

const Diagram = defineComponent({
  props: { source: { type: String, required: true } },
  setup(props) {
    const { isDark } = useData();
    const svg = ref("");
    async function draw(theme: "dark" | "neutral"): Promise<void> {
      const { default: mermaid } = await import("mermaid");
      mermaid.initialize({ startOnLoad: false, theme });
      svg.value = (await mermaid.render(`diagram-${diagrams++}`, decodeURIComponent(props.source))).svg;
    }
    onMounted(() => watchEffect(() => void draw(isDark.value ? "dark" : "neutral")));
    return () => h("div", { class: "diagram", innerHTML: svg.value });
  },
});

const theme: Theme = {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    app.component("Diagram", Diagram);
  },
};
export default theme;
