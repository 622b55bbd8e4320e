import { connect, startReplica } from "narses";
import { AdminError, applyPlan, createMember, planChange, signPlan } from "narses/admin";
import { app } from "../auction/app.ts";

const [id = "3", host = "127.0.0.1:7200"] = process.argv.slice(2);
const home = `new-${id}`;
const client = await connect({ cluster: "cluster/cluster.json", key: "cluster/admin.key" });
const cluster = client.epochs.file;

// Three of the four replicas approve, and the new one proves that it has its key.
const member = createMember(home, { cluster, replica: Number(id), host });
let { plan } = await planChange(client, { members: [member] });
for (const signer of ["cluster/replica-0", "cluster/replica-1", "cluster/replica-2", home]) {
  plan = await signPlan(cluster, plan, { key: `${signer}/replica.key` });
}

// The new replica fetches the state, and waits until the cluster admits it.
const joining = new AbortController();
try {
  const starting = startReplica({ home, app, signal: joining.signal });
  const [{ epoch }] = await Promise.all([applyPlan(client, plan), starting]);
  console.log(`replica ${id} runs here from epoch ${epoch} on`);
} catch (error) {
  joining.abort();
  if (!(error instanceof AdminError)) throw error;
  console.log(`refused: ${error.code} (${error.reason})`);
} finally {
  await client.close();
}
