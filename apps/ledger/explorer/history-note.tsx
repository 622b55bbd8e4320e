/** Says what the gateway's history lacks, above every list that comes from it. */
import { computed, type ReadonlySignal } from "@preact/signals";
import type { JSX } from "preact";
import type { Coverage } from "../src/gateway/api.ts";
import { describeCoverage } from "../src/gateway/coverage.ts";
import { view } from "./live.ts";

/** Changes when a list should be loaded again, for example because the gateway has caught up. */
export const historyState: ReadonlySignal<string> = computed(() => {
  const { since, catchingUp, problem } = view.value?.history ?? {};
  return JSON.stringify([since, catchingUp, problem]);
});

export function HistoryNote({ of }: { readonly of: Coverage | undefined }): JSX.Element | null {
  const text = of === undefined ? "" : describeCoverage(of);
  return text === "" ? null : (
    <p class="incomplete" role="status">
      {text}
    </p>
  );
}
