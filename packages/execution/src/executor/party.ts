/**
 * Asks the application to which party a key belongs, in a cluster with `admitsByParty`. Execution, admission and
 * mirrors all use this function, so they agree whenever their states do.
 */
import {
  atOnce,
  behavioursOf,
  describeError,
  type Application,
  type AppMembership,
  type Behaviours,
  type Bundle,
  type Parameters,
  type QueryContext,
  type SeqNum,
  type StateReader,
} from "@narses/core";
import { encodeResult } from "@narses/wire";
import { DeterminismViolation } from "../guard/violation.ts";
import { PARTY_NAME_LENGTH_MAX, PARTY_WORK_MAX } from "../limits.ts";
import { endLease, leaseReader } from "../state/app-store.ts";
import { Meter } from "../work/meter.ts";

export interface PartyContext {
  readonly app: Application;
  readonly state: StateReader;
  readonly ordered: boolean;
  readonly version: number;
  /** Each property is read only if the application asks for it. */
  readonly place: { readonly time: number; readonly seq: SeqNum; readonly membership?: AppMembership | undefined };
}

export type PartyVerdict =
  | { readonly party: string; readonly refusal?: undefined; readonly failure?: undefined }
  | {
      readonly party?: undefined;
      /** The encoded result of each of the key's operations. */
      readonly refusal: Uint8Array;
      /** Why `partyOf` gave no answer. It may differ between versions of Node, so it is only for the log. */
      readonly failure?: string;
    };

const rejected = (code: string, message: string): Uint8Array =>
  encodeResult({ status: "rejected", code, message, data: {} });

/** Blocks commit to the wording of these three. */
const NO_PARTY: PartyVerdict = { refusal: rejected("ACCESS_DENIED", "the key that signed this belongs to no party") };
const FAILED = rejected("INTERNAL", "partyOf failed for the key that signed this; the replicas' logs tell why");
const OUT_OF_WORK = rejected("WORK_EXCEEDED", `partyOf needs more than ${PARTY_WORK_MAX} units of work for this key`);

/** Calls do not nest, so they share one meter. */
const meter = new Meter(PARTY_WORK_MAX);

/** Approvers authorise a reconfiguration, so it needs no party. No `partyOf` can then keep the cluster from its repair. */
export const needsParty = ({ operations }: Pick<Bundle, "operations">): boolean =>
  operations.some(({ kind }) => kind !== "change");

/** Returns whether handlers and questions learn their caller's party. */
export const namesParty = (parameters: Parameters, does: Behaviours = behavioursOf(parameters)): boolean =>
  parameters.admitsByParty === true && does.namesCallersParty;

function verdictOf(answer: unknown): PartyVerdict {
  if (answer === undefined || answer === null) return NO_PARTY;
  const isName = typeof answer === "string" && answer.length > 0 && answer.length <= PARTY_NAME_LENGTH_MAX;
  if (isName && !/[\p{Surrogate}\p{Control}]/u.test(answer)) return { party: answer };
  throw new TypeError(`partyOf must return undefined, or a name of 1 to ${PARTY_NAME_LENGTH_MAX} printable characters`);
}

/** @throws a failure of the state store, and DeterminismViolation under the guard. */
export function partyIn({ app, state, ordered, version, place }: PartyContext, publicKey: Uint8Array): PartyVerdict {
  meter.begin(PARTY_WORK_MAX);
  const store = leaseReader(state, ordered, meter);
  // The guard finds the meter through `charge`.
  const context: QueryContext & Pick<Meter, "charge"> & Pick<typeof place, "membership"> = {
    store,
    version,
    charge: meter.charge,
    get time() {
      return place.time;
    },
    get seq() {
      return place.seq;
    },
    get membership() {
      return place.membership;
    },
  };
  let verdict: PartyVerdict;
  try {
    if (app.partyOf === undefined) throw new TypeError("the application has no function partyOf");
    verdict = verdictOf(atOnce(app.partyOf(new Uint8Array(publicKey), context), "partyOf must be synchronous"));
  } catch (error) {
    if (error instanceof DeterminismViolation) throw error;
    verdict = { refusal: FAILED, failure: describeError(error) };
  }
  endLease(store); // This throws if the store itself failed, because such a failure must not become a result.
  return meter.isExceeded
    ? { refusal: OUT_OF_WORK, failure: `it needs over ${PARTY_WORK_MAX} units of work` }
    : verdict;
}
