/** Checks that each peer can be reached with the expected key, and compares this machine's clock with theirs. */
import type { ClusterConfig, SigningKey } from "@narses/core";
import { holderOf, type HomeFiles } from "@narses/host";
import { openAsker, type ReadyAnswer } from "@narses/admin";
import { seconds } from "../table.ts";
import { finding, type Finding } from "./finding.ts";

/** Returns how far a peer's clock is ahead for certain. A slow answer widens the bounds, and is no evidence. */
const provenAheadMs = ([least, most]: readonly [number, number]): number => (least > 0 ? least : Math.min(0, most));

/** The median decides, so one peer with a wrong clock does not make this machine look wrong. */
export function checkClock(
  answers: readonly ReadyAnswer[],
  { parameters }: Pick<ClusterConfig, "parameters">,
): Finding {
  const offsets = answers.flatMap((answer) => (answer.ready === undefined ? [] : [provenAheadMs(answer.aheadMs)]));
  const median = offsets.sort((a, b) => a - b)[offsets.length >> 1];
  if (median === undefined)
    return finding(
      "clock",
      "warning",
      "no peer has reported its time; run this again when one runs and admits this replica",
    );
  // Each clock gets half of the tolerance, because two clocks may err in opposite directions.
  const allowedMs = parameters.timestampPrecisionMs / 2;
  if (Math.abs(median) <= allowedMs)
    return finding("clock", "ok", `it agrees with the peers to within ${seconds(allowedMs)}`);
  const problem = `this machine's clock is ${seconds(Math.abs(median))} ${median > 0 ? "behind" : "ahead of"} its peers`;
  return finding(
    "clock",
    "failure",
    `${problem}, and at most ${seconds(allowedMs)} is allowed; synchronise the clocks`,
  );
}

/** A peer that does not answer is only a warning, because before the first start nobody runs yet. */
export async function checkPeers(
  home: HomeFiles,
  key: SigningKey | undefined,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<readonly Finding[]> {
  const { epochs, cluster, self, tunnels, dataDirectory } = home;
  const isMember =
    key === undefined || cluster.replicas[self]?.publicKey === Buffer.from(key.publicKey).toString("hex");
  const peers = cluster.replicas.filter(({ id }) => id !== self || !isMember);
  if (peers.length === 0) return [];
  const asker = await openAsker(epochs, cluster, signal, key, tunnels);
  const timeouts = { connectMs: timeoutMs, answerMs: timeoutMs };
  const answers = await Promise.all(peers.map(({ id }) => asker.ask(id, timeouts))).finally(() => asker.close());
  const advice =
    holderOf(dataDirectory) === undefined
      ? "if it has been started, check the address and the firewalls"
      : "check that it runs, its address and the firewalls";
  const reached = answers.map((answer) => {
    const check = `replica ${answer.replica}`;
    const at = cluster.replicas[answer.replica]?.addresses.join(", ");
    if (answer.ready === undefined && answer.isDenied === true)
      return home.joins && !isMember
        ? finding(check, "ok", `answers at ${at}, and lets this replica read once a plan admits it`)
        : finding(check, "warning", `answers at ${at}, but does not let this replica's key read`);
    return answer.ready === undefined
      ? finding(check, "warning", `gives no answer at ${at} (${answer.problem}); ${advice}`)
      : finding(check, "ok", `answers at ${at} with its own key`);
  });
  return [...reached, checkClock(answers, cluster)];
}
