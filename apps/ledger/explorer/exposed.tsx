/** Shows the misbehaviour that replicas detected in others: proofs, which are verified here, and rejected messages. */
import { ENGINE_TITLES } from "@narses/core";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { accusedIn, sinceReset } from "../src/demo/cleared-reports.ts";
import type { EvidenceView, ReplicaView } from "../src/gateway/api.ts";
import { get } from "./gateway.ts";
import { convicted, demo, view } from "./live.ts";
import { Card, count, Mark, useLoaded } from "./parts.tsx";
import { proveEvidence } from "./proofs.ts";
import { pairIn, SignedPair } from "./signed-pair.tsx";
import { trusted } from "./trust.ts";
import { listed } from "./words.ts";

interface Case {
  readonly latest: EvidenceView;
  readonly earlier: number;
}

/** Groups the proofs by accused replica. A Byzantine replica tends to produce many, and one is enough to show. */
function casesOf(evidence: readonly EvidenceView[]): readonly Case[] {
  const cases = new Map<number, Case>();
  for (const proof of evidence) {
    const former = cases.get(accusedIn(proof.name));
    cases.set(accusedIn(proof.name), { latest: proof, earlier: former === undefined ? 0 : former.earlier + 1 });
  }
  return [...cases.values()];
}

/** Records the latest verified proof against a replica, so that the headline and its card can name the liar. */
function convict(name: string, { accused, epoch }: { readonly accused: number; readonly epoch: number }): void {
  const others = convicted.peek().filter((each) => each.accused !== accused || each.epoch !== epoch);
  convicted.value = [...others, { name, accused, epoch }];
}

/**
 * Verifies and shows the latest proof against one replica. New proofs can arrive faster than the page verifies them.
 * So each verification runs to its end, and its result stays on the page until the next one has finished.
 */
function Evidence({ latest, earlier }: Case): JSX.Element {
  const [{ name, heldBy }, setShown] = useState(latest);
  const proof = useLoaded(async () => {
    const { evidence } = await get<{ readonly evidence: string }>(`evidence/${encodeURIComponent(name)}`);
    if (trusted.value === undefined) return "no cluster is trusted yet";
    const verified = proveEvidence(Uint8Array.fromBase64(evidence), trusted.value.cluster);
    if (typeof verified === "string") return verified;
    convict(name, verified);
    return { ...verified, pair: pairIn(Uint8Array.fromBase64(evidence), trusted.value.cluster) };
  }, [name]);
  useEffect(() => {
    if (proof.state !== "loading") setShown(latest);
  }, [proof, latest]);
  const result = proof.state === "failed" ? String(proof.error) : proof.value;
  if (result === undefined)
    return (
      <li>
        <Mark holds={undefined} /> {name}
      </li>
    );
  if (typeof result === "string")
    return (
      <li>
        <Mark holds={false} /> {name}: {result}
      </li>
    );
  const { accused, what, epoch, pair } = result;
  return (
    <li class="lie">
      <p>
        <b>Replica {accused}</b> {what}.
        {epoch !== view.value?.epoch && ` This was in epoch ${epoch}. Another machine may have that replica id now.`}
      </p>
      {pair !== undefined && <SignedPair pair={pair} />}
      <p class="soft">
        <Mark holds={true}>verified in this browser</Mark> Replica {accused} signed this itself, so nobody could have
        forged the proof. The gateway says that it is stored by {listed(heldBy)}
        {earlier > 0 && `, with ${count(earlier, "earlier proof")}`}.
      </p>
    </li>
  );
}

interface Refusal {
  readonly from: number;
  readonly code: string;
  readonly detail: string;
  readonly by: readonly number[];
  readonly count: number;
}

const WORDS: Readonly<Record<string, string>> = {
  STATE_INVALID: "sent a part of the state that does not match the certified root",
  SIGNATURE_INVALID: "sent a message with an invalid signature",
};

/** Merges the reports of the same offence from several replicas. */
function refusalsOf(replicas: readonly Pick<ReplicaView, "replica" | "rejections">[]): readonly Refusal[] {
  const found = new Map<string, Refusal>();
  for (const { replica, rejections } of replicas) {
    for (const { from, code, detail, count: times } of rejections) {
      // Equivocation is skipped here, because its proof is shown instead.
      if (from === undefined || code === "EQUIVOCATION") continue;
      const key = `${from} ${code}`;
      const former = found.get(key);
      found.set(key, {
        from,
        code,
        detail,
        by: [...(former?.by ?? []), ...(former?.by.includes(replica) === true ? [] : [replica])],
        count: (former?.count ?? 0) + times,
      });
    }
  }
  return [...found.values()].sort((a, b) => a.from - b.from);
}

export function Exposed(): JSX.Element | null {
  const cluster = view.value;
  if (cluster === undefined) return null;
  const { f, engine } = cluster;
  const { evidence, distrust, replicas } = sinceReset(cluster, demo.value?.replicas ?? []);
  const refusals = refusalsOf(replicas);
  const nothing = evidence.length === 0 && refusals.length === 0 && distrust.length === 0;
  return (
    <Card id="exposed" title="Detected misbehaviour">
      {nothing && (
        <p class="soft">
          {engine === "pbft"
            ? `None. Up to ${count(f, "replica")} may be Byzantine and payments stay correct, ` +
              "because every decision needs a quorum of matching votes."
            : `This cluster runs ${ENGINE_TITLES[engine]}, which tolerates crashes but not Byzantine replicas.`}
        </p>
      )}
      <ul class="lies">
        {casesOf(evidence).map((each) => (
          <Evidence key={String(accusedIn(each.latest.name))} {...each} />
        ))}
        {refusals.map(({ from, code, detail, by, count: times }) => (
          <li key={`${from} ${code}`} class="lie">
            <p>
              <b>Replica {from}</b> {WORDS[code] ?? "sent a message that no honest replica sends"}: {listed(by)} refused
              it {count(times, "time")}.
            </p>
            <p class="soft">
              This is a report without a proof. <code>{code}</code> {detail}
            </p>
          </li>
        ))}
        {distrust.map(({ replica, code, count: times }) => (
          <li key={`${replica} ${code} client`} class="lie">
            <p>
              <b>Replica {replica}</b> gave clients {count(times, "answer")} that were rejected.
            </p>
            <p class="soft">
              This is a report without a proof. <code>{code}</code> An answer counts when {f + 1} replicas give the same
              one, each under its signature.
            </p>
          </li>
        ))}
      </ul>
    </Card>
  );
}
