/** Fails if a rollback to the given pods would remove a working replica. Usage: node check-rollback.mjs NAME POD... */
import { isReady, list } from "./pods.mjs";

const [name = "", ...kept] = process.argv.slice(2);
for (const pod of await list("pods", name)) {
  if (kept.includes(pod.metadata.name) || !isReady(pod)) continue;
  const advice =
    "Upgrade with the current chart and the earlier image instead. First clear the pending rollback: " +
    `kubectl delete secret --selector owner=helm,name=${name},status=pending-rollback`;
  process.stderr.write(`The rollback would remove ${pod.metadata.name}, which is a member of the cluster. ${advice}\n`);
  process.exitCode = 1;
}
