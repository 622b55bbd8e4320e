/** Shows the newest payment of the demo, beside a button that tries to stop the next one. */
import type { JSX } from "preact";
import type { Movements } from "../src/gateway/api.ts";
import { LEGS_MAX } from "../src/state-machine/limits.ts";
import { KillPrimary } from "./demo-buttons.tsx";
import { get } from "./gateway.ts";
import { historyState } from "./history-note.tsx";
import { changed } from "./live.ts";
import { AccountLink, BlockLink, grouped, Texts, useLoaded } from "./parts.tsx";
import { PaymentMark } from "./row-marks.tsx";

export function LatestPayment({ primary }: { readonly primary: number }): JSX.Element {
  // The mark needs all legs of the payment.
  const page = useLoaded(
    (abort) => get<Movements>(`transfers?limit=${LEGS_MAX}`, abort),
    [changed.value, historyState.value],
  );
  const movements = page.value?.movements ?? [];
  const [latest] = movements;
  return (
    <section class="latest" aria-label="The latest payment">
      {latest === undefined ? (
        <p class="payment soft">Waiting for a payment…</p>
      ) : (
        <div class="payment">
          <p>
            <b class="money">
              {grouped(latest.amount)} {latest.asset}
            </b>{" "}
            paid in block <BlockLink seq={latest.seq} />{" "}
            <PaymentMark key={latest.seq} seq={latest.seq} position={latest.position} listed={movements} />
          </p>
          <p class="parties">
            <AccountLink id={latest.from} /> → <AccountLink id={latest.to} />
            <span class="extra soft">
              {" "}
              <Texts reference={latest.reference} />
            </span>
          </p>
        </div>
      )}
      <KillPrimary primary={primary} />
    </section>
  );
}
