/** Ties each "cannot" of the manual's page on one party to a mutant that allows it, and to a test that then fails. */
import type { ChosenMutant, Claim } from "../mutation/claims.ts";

const denial = (name: string, [file, find, replace]: ChosenMutant, test: string, title: string): Claim => ({
  name,
  mutant: [`${file}.ts`, find, replace],
  files: [`${test}.test.ts`],
  titles: [title],
});

const LEDGER = "apps/ledger/src/state-machine";
const SERVICE = "packages/coordination/src/machine";

export const DENIALS: readonly Claim[] = [
  denial(
    "Forge a result, block, event or snapshot",
    ["packages/client/src/verify/verifier", "hash === agreed.hash", "true"],
    "test/liar/readers.long",
    "client.blocks is not deceived by changed fields",
  ),
  denial(
    "Falsify a ledger's statements",
    ["apps/ledger/src/postings/chain", "blockHash(hasher, block.header) === hash", "true"],
    "test/liar/ledger.long",
    "the blocks behind a statement or a journal are the true ones, despite changed fields",
  ),
  denial(
    "Reconfigure the cluster",
    ["packages/membership/src/change", "approvals < needed", "approvals < 1"],
    "packages/execution/test/change",
    "needs a quorum of signatures",
  ),
  denial(
    "Undo an acknowledged operation",
    ["packages/client/src/epochs/abandon-rule", "!pledged.includes(id)", "false"],
    "packages/runtime/test/abandonment",
    "while a pledge is missing",
  ),
  denial(
    "Defer a session's next operation more than twice and remain the primary",
    ["packages/execution/src/work/slot-work", "requested >= 0", "false"],
    "packages/execution/test/priority",
    "but not that of its priority request",
  ),
  denial(
    "Have more than `pipelineDepth` decided blocks wait for execution in front of a request",
    ["packages/pbft/src/batching/batch-limits", "seq > executed + parameters.pipelineDepth", "false"],
    "packages/simulator/test/hostile-runs",
    "proposes 250 blocks at once",
  ),
  denial(
    "Have an operation with an idempotency key executed twice",
    ["packages/execution/src/sessions/idempotency-keys", "time - calledMs > lifetimeMs", "false"],
    "packages/execution/test/idempotency-keys",
    "an attempt that is held back never executes after another one",
  ),
  denial(
    "Change a service's grants or quota",
    [`${SERVICE}/approvals`, "alike.length < approvalsNeeded(cluster)", "false"],
    "apps/etcd/test/service/approvals",
    "needs f + 1 replicas",
  ),

  denial(
    "Take, freeze or overdraw an account",
    [`${LEDGER}/caller`, "needed > 1", "false"],
    "apps/ledger/test/one-party",
    "one party gains nothing with all its keys and any time, after nothing else",
  ),
  denial(
    "Gain control by waiting",
    [`${LEDGER}/machine`, "«rulesOf(store) >= 3» ? setNeeded", "false"],
    "apps/ledger/test/decisions",
    "cannot lower the approvals by waiting",
  ),
  denial(
    "Reuse an approval",
    [`${LEDGER}/decisions`, "isSettled(operation, store)", "false"],
    "apps/ledger/test/decisions",
    "cannot repeat a decision with an approval that came late",
  ),
  denial(
    "Prevent its own replacement",
    [`${LEDGER}/decisions`, "!isRecovery && isApprover(context, operation, key)", "false"],
    "apps/ledger/test/decisions",
    "cannot stop the replicas from replacing it",
  ),

  denial(
    "Forge a result for `connectGateway`",
    [
      "packages/client/src/verify/receipt",
      "merkleVerify(content.leaf, leafIndex, leafCount, path, fromHex(header.resultRoot))",
      "true",
    ],
    "test/liar/readers.long",
    "accepts no result and no event with changed fields",
  ),
  denial(
    "Write outside its grants, or end another party's session or lease",
    [`${SERVICE}/signer`, "this.#passes((own) => isOf(own, owner))", "true"],
    "apps/etcd/test/service/grants",
    "one party gains nothing",
  ),
  denial(
    "Use a right that it was not granted",
    [`${SERVICE}/signer`, "rights.includes(right)", "true"],
    "apps/etcd/test/service/grants",
    "only with that right",
  ),
  denial(
    "Pretend that the cluster was restored from a backup",
    [`${SERVICE}/service-machine`, "cluster !== clusterOf(context).id", "false"],
    "apps/etcd/test/service/approvals",
    "only a real restore can be adopted",
  ),

  denial(
    "Claim or remove another party's key",
    [`${LEDGER}/managers`, "record?.party !== party", "record === undefined"],
    "apps/ledger/test/managers",
    "no party takes or disputes the accounts of another",
  ),
  denial(
    "Change an admin or an issuer",
    [`${LEDGER}/caller`, "asset.issuer !== caller.publicKey", "caller.standing?.isManaged !== true"],
    "apps/ledger/test/managers",
    "a manager pays nothing and decides nothing",
  ),
  denial(
    "Keep control after the admins have replaced it",
    [`${LEDGER}/managers`, "managerOf(store, party) !== manager", "false"],
    "apps/ledger/test/managers",
    "a new manager ends all keys",
  ),

  denial(
    "Move another owner's money",
    [`${LEDGER}/caller`, "!actsFor(store, caller, account.owner)", "false"],
    "apps/ledger/test/one-party",
    "one party gains nothing with all its keys and any time, after nothing else",
  ),
  denial(
    "Open an account under another party's name, or hand it a debt",
    [`${LEDGER}/grants`, "mayOpen(party, id)", "true"],
    "apps/ledger/test/grants",
    "it gains, blocks and hands on nothing",
  ),
  denial(
    "Fill a page of the state, so that the keys on it become unwritable",
    ["packages/execution/src/executor/executor", "pageSplitBytes > 0", "false"],
    "packages/narses/test/split-pages.long",
    "no client can fill a page",
  ),
  denial(
    "Keep correct primaries out of office",
    ["packages/pbft/src/liveness/term", "term.lateMs + term.lengthMs < WHOLE_SHARE * termMs", "false"],
    "packages/pbft/test/liveness/term",
    "for only f primaries of a cycle",
  ),
  denial(
    "Hold up a reconfiguration with priority requests",
    ["packages/runtime/src/intake/admission", "priority?.wouldReconfigure(change) === true", "false"],
    "packages/simulator/test/hostile-runs",
    "priority requests that fill every line neither depose the primary nor delay a plan from its client",
  ),
  denial(
    "Exceed its gateway's grants",
    [`${SERVICE}/signer`, "this.#covers(own, name)", "true"],
    "apps/etcd/test/service/grants",
    "a put without a grant",
  ),
  denial(
    "Pass a TLS listener without the certificate that it demands",
    ["packages/gateway/src/listen/listener", "socket.authorized", "true"],
    "packages/host/test/admin-tls",
    "TLSv1.3 admits only a client with a trusted certificate",
  ),

  denial(
    "Deceive a connected client or a mirror",
    ["packages/client/src/verify/verifier", "signers === current", "true"],
    "packages/runtime/test/retired-keys",
    "a live client refuses a proof of an earlier epoch",
  ),
  denial(
    "Replace an epoch that a client already knows",
    ["packages/client/src/epochs/epochs", "start.root === end.root", "true"],
    "packages/runtime/test/retired-keys",
    "a fork that retired keys sign is refused",
  ),
  denial(
    "Return as a replica",
    ["packages/membership/src/change", "newKeys.some(isRetired)", "false"],
    "packages/execution/test/change",
    "cannot bring back a retired key",
  ),
  denial(
    "Approve an admin operation of a ledger",
    [`${LEDGER}/admins`, "putAdminList(store, { keys, named: keys.length })", "undefined"],
    "apps/ledger/test/decisions",
    "the retired keys cannot approve",
  ),
  denial(
    "Approve a service's grants",
    [`${SERVICE}/approvals`, "votes.filter(({ replica }) => replicaKeys.includes(replica))", "votes"],
    "apps/etcd/test/service/approvals",
    "the approval of a retired replica does not count",
  ),
];
