/** Shows the two signed messages of an equivocation side by side, and marks where they differ. */
import type { JSX } from "preact";
import type { SignedBody } from "@narses/core";
import { toHex, type ClusterConfig, type Signed } from "narses/client";
import { short } from "./parts.tsx";
import { epochsOf } from "./proofs.ts";

type Pair = readonly [Signed<SignedBody>, Signed<SignedBody>];

const SIGNATURE_BYTES = 64;
const LABELS: Readonly<Record<string, string>> = { type: "message", sender: "signer", seq: "slot", digest: "batch" };

/** Returns undefined for evidence of another kind. The caller must have verified the bytes. */
export function pairIn(bytes: Uint8Array, cluster: ClusterConfig): Pair | undefined {
  const decoded = epochsOf(cluster).in(bytes).codec.decodeEvidence(bytes);
  return decoded.ok && decoded.value.type === "pair" ? [decoded.value.first, decoded.value.second] : undefined;
}

/** One message can carry many votes, of which only the conflicting ones are shown. */
function conflictOf([{ body: first }, { body: second }]: Pair): readonly object[] {
  if (first.type !== "votes" || second.type !== "votes") return [];
  for (const one of first.votes) {
    const other = second.votes.find(
      ({ phase, view, seq, digest }) =>
        phase === one.phase && view === one.view && seq === one.seq && digest !== one.digest,
    );
    if (other !== undefined) return [one, other];
  }
  return [];
}

function fieldsOf({ body, bytes }: Signed<SignedBody>, vote: object | undefined): ReadonlyMap<string, string> {
  const fields: [string, unknown][] = Object.entries({
    ...body,
    ...vote,
    signature: toHex(bytes.subarray(-SIGNATURE_BYTES)),
  });
  return new Map(
    fields.flatMap(([name, value]) =>
      typeof value === "string" || typeof value === "number" ? [[name, String(value)]] : [],
    ),
  );
}

export function SignedPair({ pair }: { readonly pair: Pair }): JSX.Element {
  const votes = conflictOf(pair);
  const [first, second] = [fieldsOf(pair[0], votes[0]), fieldsOf(pair[1], votes[1])];
  const cell = (text = "–"): JSX.Element => (
    <td title={text}>{text.length > 32 ? <code>{short(text)}</code> : text}</td>
  );
  return (
    <table class="signed-pair">
      <thead>
        <tr>
          <th>field</th>
          <th>first</th>
          <th>second</th>
        </tr>
      </thead>
      <tbody>
        {[...first].map(([name, text]) => (
          <tr key={name} class={name !== "signature" && text !== second.get(name) ? "differs" : ""}>
            <th scope="row">{LABELS[name] ?? name}</th>
            {cell(text)}
            {cell(second.get(name))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
