/** The vectors of cluster files, epoch links and link files. */
import { canonicalJson } from "@narses/wire";
import type { Input, Vector } from "../vector.ts";
import { bucketOf, epochRecord, link, pathOf, recordPath, statePath } from "./build-state.ts";
import { cat, H, hex, NOTHING } from "./bytes.ts";
import { accepted, refused } from "./expectations.ts";
import { blockAt, EPOCH_0, EPOCH_1, EPOCH_2, FOUNDERS, LINKS } from "./history.ts";
import { firstIds, header } from "./parts.ts";
import {
  clusterOf,
  configurationOf,
  idOf,
  PAXOS,
  PBFT,
  publicKeyOf,
  RAFT,
  replicasOf,
  SOLO,
  successorOf,
  withLinks,
  type Signers,
} from "./signers.ts";

const file = (cluster: string): Input => ({ form: "cluster", cluster });
const solo = (more: object): Input => file(JSON.stringify({ ...SOLO.fields, ...more }));
const replica = (more: object): Input => solo({ replicas: [{ ...replicasOf("solo", 1)[0], ...more }] });
const nested = (depth: number): unknown => JSON.parse("[".repeat(depth) + "]".repeat(depth));

function epochFacts({ epoch, f, keys, n }: Signers, start?: { readonly seq: number; readonly hash: Buffer }): object {
  const publicKeys = firstIds(n).map((id) => publicKeyOf(`${keys}-${id}`));
  return { epoch, f, publicKeys, ...(start !== undefined && { start: { seq: start.seq, block: hex(start.hash) } }) };
}

const facts = (first: Signers, id = first.id, ...later: readonly object[]): object => ({
  clusterId: hex(id),
  epochs: [epochFacts(first), ...later],
});

const soloWith = (name: string, more: object): Vector =>
  accepted(name, solo(more), facts(SOLO, idOf({ ...SOLO.fields, ...more })));

/** The canonical text is written by hand, so that it does not depend on the code that it checks. */
function canonicalVector(): Vector {
  const written = String.raw`{"\uff5e":[1.0,-0,1e21,1e20,0.0000001,0.000001,9007199254740993],"\ud83d\ude00":"\u00e9\/\u001f\n\u007f","a":0,"a":1}`;
  const canonical =
    '{"a":1,"😀":"é/\\u001f\\n\u007f","～":[1,0,1e+21,100000000000000000000,1e-7,0.000001,9007199254740992]}';
  const fill = (text: string, genesis: string): string => text.replace('"GENESIS"', () => genesis);
  const fields = { ...SOLO.fields, genesis: "GENESIS" };
  const id = H("narses/cluster\0", fill(canonicalJson(configurationOf(fields)), canonical));
  return accepted("cluster-canonical-json", file(fill(JSON.stringify(fields), written)), facts(SOLO, id));
}

function configurationVectors(): readonly Vector[] {
  const large = clusterOf("large", 19, 6);
  const shrunk = idOf({ ...large.fields, parameters: { logWindow: 128, checkpointInterval: 64 } });
  const spelledOut = {
    engine: "pbft",
    reads: "open",
    moved: { 0: ["/dns4/new/tcp/1"] },
    links: [],
    parameters: { stateBits: 16, linear: false, logWindow: 256 },
  };
  return [
    ...[PBFT, RAFT, PAXOS, SOLO].map((each) => accepted(each.keys, file(each.text), facts(each))),
    accepted("cluster-with-defaults-spelled-out", solo(spelledOut), facts(SOLO)),
    accepted("cluster-with-byte-order-mark", file(`\uFEFF${SOLO.text}`), facts(SOLO)),
    accepted("cluster-with-smaller-default-window", file(large.text), facts(large, shrunk)),
    soloWith("cluster-with-later-parameter", { parameters: { laterKnob: "on" } }),
    soloWith("cluster-with-optional-fields", {
      reads: "listed",
      admins: { threshold: 1, keys: [publicKeyOf("admin")] },
      appVersion: 2,
      appHash: hex(H()),
    }),
    soloWith("cluster-with-deepest-genesis", { genesis: nested(64) }),
    canonicalVector(),
    refused("C1-unknown-field", solo({ colour: "red" })),
    refused("C1-version", solo({ version: 2 })),
    refused("C1-null-epoch", solo({ epoch: null })),
    refused("C2-id", replica({ id: 1 })),
    refused("C2-no-address", replica({ addresses: [] })),
    refused("C2-moved-stranger", solo({ moved: { 1: ["/dns4/new/tcp/1"] } })),
    refused("C3-too-few-replicas", solo({ f: 1, replicas: replicasOf("solo", 3) })),
    refused("C3-raft-with-f", solo({ engine: "raft", f: 1, replicas: replicasOf("solo", 4) })),
    refused("C4-same-key", replica({ networkKey: publicKeyOf("solo-0") })),
    refused("C4-invalid-key", solo({ clientKeys: ["02".padEnd(64, "0")] })),
    refused("C5-threshold", solo({ admins: { threshold: 2, keys: [publicKeyOf("admin")] } })),
    refused("C5-hash-without-version", solo({ appHash: hex(H()) })),
    refused("C6-out-of-bounds", solo({ parameters: { sessionsMax: 0 } })),
    refused("C6-deeper-than-the-window", solo({ parameters: { pipelineDepth: 129 } })),
    refused("C6-critical", solo({ parameters: { criticalKnob: true } })),
    refused("C6-other-case", solo({ parameters: { logwindow: 256 } })),
    refused("C7-lone-surrogate", solo({ genesis: "\ud800" })),
    refused(
      "C7-infinite-number",
      file(JSON.stringify({ ...SOLO.fields, genesis: 77 }).replace('"genesis":77', '"genesis":1e999')),
      "An infinity is no JSON value, so C1 may refuse it too.",
    ),
    refused("C7-too-deep", solo({ genesis: nested(65) })),
  ];
}

function linkVectors(): readonly Vector[] {
  const linked = (bytes: Buffer, by = SOLO): Input => file(withLinks(by, bytes));
  const oneLink = (name: string, by: Signers, path = recordPath(by, 128)): Vector =>
    accepted(
      name,
      linked(link(by, path), by),
      facts(by, by.id, epochFacts(successorOf(by), header({ seq: 128, stateRoot: path.root }))),
    );
  const record = (more: object): Input => linked(link(SOLO, recordPath(SOLO, 128, more)));
  const skipping = canonicalJson(configurationOf({ ...successorOf(SOLO).fields, epoch: 2 }));
  return [
    oneLink("link-pbft", PBFT),
    oneLink("link-raft", RAFT),
    oneLink("link-with-restricted-reads", SOLO, pathOf("s/epoch/1", epochRecord(SOLO, 128))),
    refused("G2-link", linked(cat(link(SOLO, recordPath(SOLO, 128)), "x"))),
    refused("W1-link-with-weak-quorum", linked(link(RAFT, recordPath(RAFT, 128), { senders: [0] }), RAFT)),
    refused("L1-absent", linked(link(SOLO, statePath(bucketOf("c/epoch/1"), NOTHING))), "There is no record to read."),
    refused("L2-negative-view", record({ firstView: -1 })),
    refused("L3-other-block", record({ from: 256 })),
    refused("L4-skips-an-epoch", record({ config: skipping })),
  ];
}

function linkFileVectors(): readonly Vector[] {
  const texts = LINKS.map((each) => each.toString("base64"));
  const linkFile = (more: object): string =>
    JSON.stringify({ version: 1, clusterId: hex(FOUNDERS.id), after: 0, links: texts.slice(0, 1), ...more });
  const beside = (...linkFiles: readonly string[]): Input => ({ form: "cluster", cluster: FOUNDERS.text, linkFiles });
  const all = facts(
    FOUNDERS,
    FOUNDERS.id,
    epochFacts(EPOCH_1, blockAt(3).header),
    epochFacts(EPOCH_2, blockAt(6).header),
  );
  return [
    accepted("history", file(EPOCH_0.text), all),
    accepted("link-files-that-overlap", beside(linkFile({}), linkFile({ links: texts })), all),
    accepted(
      "link-files-that-are-skipped",
      beside(linkFile({ after: 1, links: ["AAAA"] }), linkFile({ clusterId: "other", links: ["AAAA"] })),
      facts(FOUNDERS),
    ),
    refused("L5-version", beside(linkFile({ version: 2 }))),
  ];
}

export const clusterVectors = (): readonly Vector[] => [
  ...configurationVectors(),
  ...linkVectors(),
  ...linkFileVectors(),
];
