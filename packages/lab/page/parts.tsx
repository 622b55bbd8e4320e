/** Small components that several parts of the page share. */
import { CLIENT_REQUESTS } from "@narses/scenarios";
import type { ComponentChildren, VNode } from "preact";

export function Card({ id, title, children }: { id: string; title: string; children: ComponentChildren }): VNode {
  return (
    <section class="card" id={id} aria-label={title} tabIndex={-1}>
      <header>
        <h2>{title}</h2>
      </header>
      {children}
    </section>
  );
}

interface ButtonProps {
  readonly onPress: () => void;
  readonly isOff?: boolean;
  /** A longer name for screen readers. */
  readonly label?: string;
  readonly kind?: "small" | "primary" | "plain";
  readonly children: ComponentChildren;
}

/** A button that is off keeps the focus, which a disabled one would lose. */
export function Button({ onPress, isOff = false, label, kind = "small", children }: ButtonProps): VNode {
  return (
    <button type="button" class={kind} aria-label={label} aria-disabled={isOff} onClick={isOff ? undefined : onPress}>
      {children}
    </button>
  );
}

/** Returns the CSS class that tells the client's requests from those of the liars. */
export function toneOf(value = "nothing"): "empty" | "genuine" | "rival" {
  if (value === "nothing") return "empty";
  return CLIENT_REQUESTS.some((request) => value.startsWith(request)) ? "genuine" : "rival";
}
