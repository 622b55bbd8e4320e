/**
 * Stores proof that a replica broke the protocol, as a file that anyone can verify against the cluster file.
 *
 * Each offence gets one file, and the number of files is bounded. The earliest are kept, because they are the most
 * informative.
 */
import { describeError, type Evidence, type Hasher, type Logger, type SignedBody } from "@narses/core";
import type { Codec } from "../base/port.ts";
import { BoundedSet } from "../base/bounded-set.ts";
import type { Counters } from "./counters.ts";
import { EVIDENCE_BYTES_EACH_MAX, EVIDENCE_PENDING_MAX, EVIDENCE_REMEMBERED_MAX } from "../limits.ts";

/** Where evidence is kept. */
export interface EvidenceStore {
  /**
   * Stores the bytes durably. Resolves with their path, or with undefined if there is no room. Each name is stored only
   * once.
   */
  put(name: string, bytes: Uint8Array): Promise<string | undefined>;
  /** Lists all stored names in order. If this and `read` are absent, clients cannot see the evidence. */
  names?(): Promise<readonly string[]>;
  /** Returns the stored bytes, or undefined if no evidence has this name. */
  read?(name: string): Promise<Uint8Array | undefined>;
}

export interface EvidenceKeeper {
  /** Stores the evidence, unless the offence is already known. `detail` describes the offence. */
  keep(evidence: Evidence, detail: string): void;
  /** Resolves when nothing is being written. */
  idle(): Promise<void>;
}

export interface EvidenceKeeperOptions {
  readonly codec: Pick<Codec, "encodeEvidence">;
  readonly hasher: Hasher;
  /** Without a store, offences are only logged. */
  readonly store: EvidenceStore | undefined;
  readonly counters: Counters;
  readonly logger: Logger;
}

export function createEvidenceKeeper({
  codec,
  hasher,
  store,
  counters,
  logger,
}: EvidenceKeeperOptions): EvidenceKeeper {
  const known = new BoundedSet(EVIDENCE_REMEMBERED_MAX);
  let pending = 0;
  let writing: Promise<void> = Promise.resolve();

  async function write(offence: Offence, bytes: Uint8Array, detail: string): Promise<void> {
    const hash = Buffer.from(hasher.sha256(bytes)).toString("hex", 0, 8);
    const path = await store?.put(`${offence.name}-${hash}.evidence`, bytes);
    const { accused } = offence;
    if (path !== undefined) {
      counters.evidence++;
      const advice = `The proof is in ${path}; check it with "verify evidence", then replace that replica or its key`;
      logger.error({ replica: accused, file: path }, `replica ${accused} is proven to be faulty: ${detail}. ${advice}`);
      return;
    }
    counters.evidenceDropped++;
    logger.error(
      { replica: accused },
      `replica ${accused} is proven to be faulty: ${detail}. ` +
        "The proof is not kept: there is no room for more evidence",
    );
  }

  return {
    keep(evidence, detail) {
      const offence = offenceOf(evidence);
      if (known.touch(offence.name)) return;
      known.add(offence.name);
      const bytes = codec.encodeEvidence(evidence).slice();
      if (pending >= EVIDENCE_PENDING_MAX || bytes.length > EVIDENCE_BYTES_EACH_MAX) {
        counters.evidenceDropped++;
        return;
      }
      pending++;
      writing = writing
        .then(() => write(offence, bytes, detail))
        .catch((error: unknown) =>
          logger.error({ replica: offence.accused, error: describeError(error) }, "evidence could not be written"),
        )
        .finally(() => pending--);
    },
    idle: () => writing,
  };
}

interface Offence {
  readonly accused: number;
  /** Identifies the offence. It is the same for every proof of that offence, and forms part of the file name. */
  readonly name: string;
}

function offenceOf(evidence: Evidence): Offence {
  const { body } = evidence.type === "pair" ? evidence.second : evidence.signed;
  // Two epochs can have the same view.
  const place = body.epoch === 0 ? placeOf(body) : `${placeOf(body)}-epoch-${body.epoch}`;
  return { accused: body.sender, name: `replica-${body.sender}-${evidence.type}-${body.type}-${place}` };
}

function placeOf(body: SignedBody): string {
  switch (body.type) {
    case "pre-prepare":
      return `view-${body.view}-slot-${body.seq}`;
    case "votes":
      return `view-${body.votes[0]?.view ?? 0}-slot-${body.votes[0]?.seq ?? 0}`;
    case "checkpoint":
    case "outcome":
      return `slot-${body.seq}`;
    case "view-change":
    case "new-view":
      return `view-${body.view}`;
  }
}
