/** Builds named requests and their batches. Engines check no hashes, so a digest here spells out its requests. */
import {
  type Batch,
  type Bundle,
  clientId,
  digest,
  type Digest,
  type Epoch,
  NULL_DIGEST,
  requestId,
} from "@narses/core";

export const CLIENT_REQUESTS = ["A", "B", "C", "D", "E", "F"] as const;
/** A liar cannot forge a client's request, but it can be a client itself. It has a rival for each request above. */
const RIVALS = ["X", "Y", "Z", "U", "V", "W"] as const;

export type Request = (typeof CLIENT_REQUESTS)[number] | (typeof RIVALS)[number];

/** A request's hexadecimal digit is its position here, counted from 1. */
const ALPHABET: readonly Request[] = [...CLIENT_REQUESTS, ...RIVALS];

function spell(requests: readonly Request[]): Digest {
  const digits = requests.map((request) => (ALPHABET.indexOf(request) + 1).toString(16));
  return digest(digits.join("").padStart(NULL_DIGEST.length, "0"));
}

const requestsOf = (named: Digest): readonly Request[] =>
  named
    .replace(/^0+/, "")
    .split("")
    .flatMap((digit) => ALPHABET[Number.parseInt(digit, 16) - 1] ?? []);

/** Returns the requests that a digest stands for, such as "A" or "A+B". */
export const nameOf = (named: Digest): string => requestsOf(named).join("+") || "nothing";

/** Returns the bundle that carries a request. Every request has a client of its own. */
export const bundleOf = (request: Request): Bundle => ({
  digest: spell([request]),
  client: clientId(spell([request])),
  publicKey: new Uint8Array(0),
  session: 0,
  ridFirst: requestId(1),
  ackLow: 0,
  fifo: false,
  operationCount: 1,
  operations: [],
  bytes: new Uint8Array(0),
});

export const makeBatch = (batchEpoch: Epoch, timestampMs: number, bundles: readonly Bundle[]): Batch => ({
  digest: spell(bundles.flatMap((bundle) => requestsOf(bundle.digest))),
  epoch: batchEpoch,
  timestampMs,
  bundles,
  bytes: new Uint8Array(0),
});

const rivalsOf = (named: Digest): readonly Request[] =>
  requestsOf(named).flatMap((request) => ALPHABET.at(ALPHABET.indexOf(request) - RIVALS.length) ?? []);

/** Returns the digest in which each request is swapped with its rival. */
export const rivalDigest = (named: Digest): Digest => spell(rivalsOf(named));

export function rivalBatch({ epoch, timestampMs, bundles }: Batch): Batch {
  const rivals = bundles.flatMap((bundle) => rivalsOf(bundle.digest));
  return makeBatch(epoch, timestampMs, rivals.map(bundleOf));
}
