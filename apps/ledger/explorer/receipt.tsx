/** The view of the receipt behind one line of a statement. */
import type { JSX } from "preact";
import { plainBlock } from "../src/postings/block.ts";
import { verdictOn } from "../verify-page/verdict.ts";
import { get } from "./gateway.ts";
import { provenBlock } from "./live.ts";
import { BlockLink, Card, Problem, useLoaded } from "./parts.tsx";
import { ProofFiles } from "./proof-files.tsx";
import { proveReceiptOf } from "./proofs.ts";
import { trusted } from "./trust.ts";
import { VerdictCard, type Judged } from "./verdict-card.tsx";

interface Position {
  readonly seq: number;
  readonly position: number;
}

async function loadReceipt({ seq, position }: Position, abort: AbortSignal): Promise<Judged & { receipt: string }> {
  const [{ receipt }, { value: proven }] = await Promise.all([
    get<{ readonly receipt: string }>(`blocks/${seq}/receipts/${position}`, abort),
    provenBlock(seq),
  ]);
  if (proven === undefined || trusted.value === undefined)
    throw new TypeError(`the gateway's block ${seq} does not verify, so no receipt is shown`);
  const block = plainBlock(proven.block, proven.hash);
  const { value, checks } = proveReceiptOf(receipt, trusted.value.cluster, block, position);
  if (value === undefined) {
    const problem = checks.find(({ holds }) => holds === false)?.problem;
    throw new TypeError(`the gateway's receipt does not verify and is not shown: ${problem}`);
  }
  return { ...verdictOn(value, ""), checks, receipt };
}

export function ReceiptPage({ seq, position }: Position): JSX.Element {
  const loaded = useLoaded((abort) => loadReceipt({ seq, position }, abort), [seq, position]);
  if (loaded.value === undefined)
    return (
      <Card title="Receipt">
        {loaded.state === "failed" ? <Problem error={loaded.error} /> : <p class="soft">Asking the replicas…</p>}
      </Card>
    );
  return (
    <VerdictCard {...loaded.value}>
      <p>
        This receipt comes from block <BlockLink seq={seq} />. With the cluster file, anybody can verify it offline.
      </p>
      <ProofFiles name={`payment-${seq}-${position}`} seq={seq} receipt={loaded.value.receipt} />
    </VerdictCard>
  );
}
