/**
 * Lets a replay skip the operations that its blocks mark as abandoned. A forged block could mark any operation, so each
 * mark must be covered by a signed decision, which a later block of the chain records.
 */
import { bytesEqual, NarsesError, type Block, type ClusterConfig, type Digest } from "@narses/core";
import { abandons, approvalsFor, parseAbandonment, placeText, type OperationPlace } from "@narses/membership";
import { decodePayload } from "@narses/wire";
import { changeSchema } from "../reconfiguration/change.ts";
import { ABANDONED, type Intercept } from "./intercept.ts";

interface EpochsBySlot {
  at(seq: number): { readonly cluster: ClusterConfig; readonly clusterId: Digest };
}

export class AbandonedInChain {
  /** The operations that were skipped so far. */
  readonly skipped: OperationPlace[] = [];
  readonly #epochs: EpochsBySlot;
  #unapproved: OperationPlace[] = [];
  #results: Block["results"] = [];

  constructor(epochs: EpochsBySlot) {
    this.#epochs = epochs;
  }

  /** Call this before a block is executed. */
  next({ batch, results }: Pick<Block, "batch" | "results">): void {
    this.#results = results;
    if (this.#unapproved.length === 0) return;
    const operations = batch?.bundles.flatMap((bundle) => bundle.operations) ?? [];
    for (const { kind, payload } of operations) if (kind === "change") this.#approve(payload);
  }

  readonly intercept: Intercept = () => {
    const isMark = (result: Uint8Array | undefined): boolean => result !== undefined && bytesEqual(result, ABANDONED);
    if (!this.#results.some((results) => results.some(isMark))) return undefined;
    return ({ seq, batch, bundle, index }, run) => {
      // The results of the timers follow those of the bundles.
      if (!isMark(this.#results.at(bundle ?? -1)?.[index])) return run();
      this.skipped.push({ seq, batch, bundle, index });
      this.#unapproved.push({ seq, batch, bundle, index });
      return ABANDONED;
    };
  };

  /** @throws NarsesError RECEIPT_INVALID if no block so far records the decision for a skipped operation. */
  requireApproved(): void {
    const [place] = this.#unapproved;
    if (place === undefined) return;
    throw new NarsesError(
      "RECEIPT_INVALID",
      `${placeText(place)} is marked as abandoned, but no later block records a signed decision for it; ` +
        "if the operators abandoned it, run `cluster abandon apply` again, and otherwise do not rely on this chain",
      { check: "execution", seq: place.seq },
    );
  }

  #approve(payload: Uint8Array): void {
    const decoded = decodePayload(payload);
    const { data: change } = changeSchema.safeParse(decoded.ok ? decoded.value : undefined);
    const decision = change && parseAbandonment(change);
    if (change === undefined || decision === undefined) return;
    const { have, needed } = approvalsFor(change, this.#epochs.at(decision.seq));
    if (have >= needed) this.#unapproved = this.#unapproved.filter((place) => !abandons(decision, place));
  }
}
