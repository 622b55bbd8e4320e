/**
 * Domain tags, which prefix hashed and signed data so that no byte string has two meanings. Each tag ends with its only
 * NUL, so no tag is a prefix of another. Client ids and bundle digests have no tag. They are the plain SHA-256 of a
 * 32-byte key and of a whole signed envelope.
 */
import { utf8 } from "./host.ts";

const domain = (name: string): Uint8Array => utf8(`narses/${name}\0`);

export const DOMAIN: {
  readonly cluster: Uint8Array;
  readonly replicaMessage: Uint8Array;
  readonly clientBundle: Uint8Array;
  readonly batch: Uint8Array;
  readonly block: Uint8Array;
  readonly salts: Uint8Array;
  readonly operation: Uint8Array;
  readonly clusterChange: Uint8Array;
  readonly recovery: Uint8Array;
  readonly access: Uint8Array;
  readonly archive: Uint8Array;
  readonly member: Uint8Array;
  readonly handOver: Uint8Array;
  readonly live: Uint8Array;
  readonly plans: Uint8Array;
} = {
  /** A cluster id is the hash of tag ‖ canonical JSON of the cluster configuration. */
  cluster: domain("cluster"),
  /**
   * A replica signs tag ‖ cluster id ‖ envelope without signature. The envelope holds the version, type, epoch and
   * sender.
   */
  replicaMessage: domain("replica-message"),
  /** A client signs tag ‖ cluster id ‖ envelope without signature. */
  clientBundle: domain("client-bundle"),
  /** A batch digest is the hash of tag ‖ cluster id ‖ epoch ‖ timestamp ‖ count ‖ bundle digests. */
  batch: domain("batch"),
  /** A block hash is the hash of tag ‖ block header. */
  block: domain("block"),
  /** The salts of a bundle's operations are SHAKE256 of tag ‖ the bundle's signature. */
  salts: domain("salts"),
  /** An operation's hash is the hash of tag ‖ salt ‖ kind ‖ length ‖ payload ‖ result. */
  operation: domain("operation"),
  /** An approver of a reconfiguration signs tag ‖ cluster id ‖ canonical JSON of the next configuration. */
  clusterChange: domain("cluster-change"),
  /** An approver of a recovery signs tag ‖ id of the new cluster, whose configuration names the lost cluster. */
  recovery: domain("recovery"),
  /** A client proves its key on one connection by signing tag ‖ cluster id ‖ replica's network key ‖ challenge. */
  access: domain("access"),
  /** An archive reports its last block by signing tag ‖ cluster id ‖ slot. */
  archive: domain("archive"),
  /** A replica's key signs tag ‖ canonical JSON of its member file without the signature. */
  member: domain("member"),
  /** A leaving replica signs tag ‖ cluster id ‖ the network key of the member that it gives its blocks to. */
  handOver: domain("hand-over"),
  /** A page asks a gateway for live answers by signing tag ‖ cluster id ‖ hash of the time and the questions. */
  live: domain("live"),
  /** An approver reaches a mailbox by signing tag ‖ cluster id ‖ the network key of that replica. */
  plans: domain("plans"),
};
