/** Shows the messages of each decision, beside the closed form. */
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import type { Cluster } from "../src/playground/model/cluster.ts";
import { closedFormOf, COUNTED_SIZES, countDecision } from "../src/playground/model/costs.ts";
import { Card } from "./parts.tsx";
import { frame, run } from "./player.ts";

function Rows({ protocol }: { protocol: Cluster["protocol"] }): VNode {
  const { formula, messages } = closedFormOf(protocol);
  const counts = useMemo(() => COUNTED_SIZES.map((n) => countDecision(protocol, n)), [protocol]);
  return (
    <tbody>
      <tr>
        <th scope="row">{protocol}, counted</th>
        {counts.map((count, column) => (
          <td key={column}>
            <b>{count}</b>
          </td>
        ))}
      </tr>
      <tr class="soft">
        <th scope="row">{formula}</th>
        {COUNTED_SIZES.map((n) => (
          <td key={n}>{messages(n)}</td>
        ))}
      </tr>
    </tbody>
  );
}

export function Counter(): VNode {
  const { costs, replicas } = frame.value;
  const { formula, messages } = closedFormOf(run.value.cluster.protocol);
  const slots = [...costs].sort(([a], [b]) => a - b);
  return (
    <Card id="counter" title="Messages for each decision">
      <p>
        Without faults, a decision here takes {formula} = {messages(replicas.length)} messages. The counter leaves out
        repeats, changes of leader and the client's messages.
      </p>
      <p id="costs">
        {slots.map(([slot, count]) => (
          <span key={slot} class="badge">{`Slot ${slot}: ${count} arrived`}</span>
        ))}
        {slots.length === 0 && <span class="soft">No proposal has arrived yet.</span>}
      </p>
      <table>
        <thead>
          <tr>
            <th>Replicas</th>
            {COUNTED_SIZES.map((n) => (
              <th key={n}>n = {n}</th>
            ))}
          </tr>
        </thead>
        <Rows protocol="PBFT" />
        <Rows protocol="Raft" />
      </table>
    </Card>
  );
}
