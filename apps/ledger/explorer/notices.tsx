/** Shows the ledger's pending decisions and warnings above every view, because a takeover must not go unnoticed. */
import type { JSX } from "preact";
import { view } from "./live.ts";

export function Notices(): JSX.Element | null {
  const notices = view.value?.notices?.filter(({ kind }) => kind !== "power") ?? [];
  if (notices.length === 0) return null;
  return (
    <section class="banner notices" aria-label="Pending decisions and warnings" aria-live="polite" tabIndex={0}>
      {notices.map(({ kind, text }) => (
        <p key={text}>
          <strong>{kind === "pending" ? "Pending" : "Warning"}:</strong> {text}
        </p>
      ))}
    </section>
  );
}
