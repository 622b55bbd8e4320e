/** Says what became of a payment, and offers the way on. */
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { replayedFrom } from "../src/receipts/replay.ts";
import { BlockLink, Card, Checks, grouped, Mark } from "./parts.tsx";
import type { Payer } from "./payer.ts";
import { shownOf, type Payment, type Result } from "./payment-state.ts";
import { ProofFiles } from "./proof-files.tsx";
import { proveReceipt } from "./proofs.ts";
import { trusted } from "./trust.ts";

function Unknown({ payment, payer }: { readonly payment: Payment; readonly payer: Payer }): JSX.Element {
  const dismiss = (): void => {
    if (confirm("Stop waiting? The payment may have been made, or may still be. Your statement will show it."))
      payer.dismiss();
  };
  return (
    <>
      <p>The payment may have been made, or may still be. Send it again to find out. It is made only once.</p>
      <p class="buttons">
        <button type="button" class="primary" onClick={() => payer.pay(payment.order)}>
          Send it again
        </button>
        <button type="button" onClick={dismiss}>
          Stop waiting…
        </button>
      </p>
      {payment.result?.message !== undefined && (
        <p class="soft">The last attempt got no receipt: {payment.result.message}.</p>
      )}
    </>
  );
}

function Paid({ result: { seq = 0, receipt = "", result } }: { readonly result: Result }): JSX.Element {
  const cluster = trusted.value?.cluster;
  const checks = useMemo(
    () => (cluster === undefined ? [] : proveReceipt(receipt, cluster).checks),
    [receipt, cluster],
  );
  const earlier = replayedFrom(result);
  return (
    <>
      <p>
        Agreed in block <BlockLink seq={earlier ?? seq} />.{" "}
        {earlier !== undefined && "An earlier attempt had arrived, so the last one moved no further money. "}
        This browser checked the receipt:
      </p>
      <Checks checks={checks} />
      <ProofFiles name={`payment-${earlier ?? seq}`} seq={seq} receipt={receipt} />
    </>
  );
}

function NotPaid({ result }: { readonly result: Result }): JSX.Element {
  const { seq, receipt, message, code } = result;
  return (
    <>
      <p class="problem" role="alert">
        {message} <code>{code}</code>
      </p>
      {seq !== undefined && receipt !== undefined && (
        <>
          <p>
            The replicas refused it in block <BlockLink seq={seq} />, and this browser has verified that.
          </p>
          <ProofFiles name={`refusal-${seq}`} seq={seq} receipt={receipt} />
        </>
      )}
    </>
  );
}

type Face = readonly [holds: boolean | undefined, title: string, body: JSX.Element];

function faceOf(payment: Payment, payer: Payer): Face {
  const { screen } = payer.state.value;
  const { doubts, result } = payment;
  if (screen.is === "sending" && screen.idempotencyKey === payment.idempotencyKey)
    return [undefined, "Sending", <p class="soft">It is safe to reload or to close this page.</p>];
  if (doubts > 0 || result === undefined)
    return [undefined, "Outcome unknown", <Unknown payment={payment} payer={payer} />];
  if (result.status !== "ok")
    return [false, result.status === "refused" ? "Not paid" : "Not sent", <NotPaid result={result} />];
  const question = screen.is === "repeated" && (
    <p class="incomplete" role="alert">
      You have made this payment already, so it was not sent again.{" "}
      <button type="button" class="small" onClick={() => payer.payTwice()}>
        Pay it a second time
      </button>
    </p>
  );
  return [
    true,
    screen.is === "repeated" ? "Already paid" : "Paid",
    <>
      {question}
      <Paid result={result} />
    </>,
  ];
}

export function PaymentCard({ payer }: { readonly payer: Payer }): JSX.Element | null {
  const payment = shownOf(payer.state.value);
  if (payment === undefined) return null;
  const { amount, asset, from, to } = payment.order;
  const [holds, word, body] = faceOf(payment, payer);
  const title = (
    <>
      <Mark holds={holds} /> {word}: {grouped(amount)} {asset} from <bdi class="account">{from}</bdi> to{" "}
      <bdi class="account">{to}</bdi>
    </>
  );
  return (
    <Card id="receipt" title={title}>
      {body}
    </Card>
  );
}
