/** Submits a bundle that its own client has signed, and describes the outcomes. */
import { checkClientSignature, type AppClient } from "@narses/client";
import { NarsesError, refusalOf, type Bundle, type ClusterConfig, type Receipt } from "@narses/core";
import { FairShare, type Caller } from "./fair-share.ts";
import type { Asked } from "./guard.ts";
import { HttpError } from "./http-error.ts";
import type { KeyGate } from "./key-gate.ts";
import { receiptText } from "./receipts.ts";
import type { GatewayConnection, GatewayOptions } from "./options.ts";
import { awaitQuorum } from "./quorum.ts";

/** The timeout for a forwarded bundle. Its signer may send it again afterwards. */
const FORWARD_MS = 15_000;
/** The bundles that wait in a gateway take at most this much. A further one is refused, unless another caller has more. */
const GATEWAY_FORWARDED_BYTES_MAX = 64 << 20;
/** Each bundle counts as this much larger, which limits them to about 4,000. */
const PLACE_BYTES = 16 << 10;

/** These errors are outcomes of a bundle that was sent. Any other one refuses the request. */
const UNANSWERED: readonly string[] = ["TIMEOUT", "IN_DOUBT", "NOT_EXECUTED"];

/** The outcome of one forwarded operation. A refusal is also agreed on, and has a receipt. */
export interface ForwardedOutcome {
  readonly status: "ok" | "refused" | "not-executed" | "unknown";
  readonly result?: unknown;
  readonly code?: string;
  readonly message?: string;
  readonly field?: string;
  readonly seq?: number;
  /** The encoded receipt, in base64. */
  readonly receipt?: string;
}

function failed(error: unknown, cluster: ClusterConfig): ForwardedOutcome {
  if (!(error instanceof NarsesError)) throw error;
  const { receipt, seq } = error.data as { readonly receipt?: Receipt; readonly seq?: number };
  const proof = {
    ...(seq !== undefined && { seq }),
    ...(receipt !== undefined && { receipt: receiptText(receipt, cluster) }),
  };
  const refusal = refusalOf(error);
  if (refusal !== undefined) {
    const { code, message, data } = refusal;
    const { field } = data;
    return { status: "refused", code, message, ...(typeof field === "string" && { field }), ...proof };
  }
  const code = typeof error.data["code"] === "string" ? error.data["code"] : error.code;
  return { status: error.code === "NOT_EXECUTED" ? "not-executed" : "unknown", code, message: error.message, ...proof };
}

function decode(bundle: Uint8Array, { epochs }: GatewayConnection): Bundle {
  const decoded = epochs.current.codec.decodeBundle(bundle);
  if (decoded.ok) return decoded.value;
  const problem = `these are not the bytes of a signed bundle of this cluster: ${decoded.rejection.detail}`;
  throw new NarsesError("FRAME_INVALID", problem);
}

/**
 * Forwards a signed bundle, as `POST /forward` does, and returns the outcome of each operation.
 * @throws HttpError CLUSTER_UNREACHABLE, and the errors of the client's `forward`.
 * @example
 * const [outcome] = await forwardBundle(connection, Buffer.from(body.bundle, "base64"));
 */
export async function forwardBundle(
  connection: GatewayConnection,
  bundle: Uint8Array,
  signal?: AbortSignal,
): Promise<ForwardedOutcome[]> {
  await awaitQuorum(connection);
  const settled = await (connection.client as AppClient).forward(bundle, {
    timeoutMs: FORWARD_MS,
    ...(signal && { signal }),
  });
  const cluster = connection.epochs.file;
  return settled.map((each) => {
    if (each.status === "rejected") return failed(each.reason, cluster);
    const { result, seq, receipt } = each.value;
    return { status: "ok", result, seq, receipt: receiptText(receipt, cluster) };
  });
}

/** Forwards a signed bundle, and returns one receipt for all its operations. @throws if no block has answered it. */
export async function forwardForReceipt(
  connection: GatewayConnection,
  bundle: Uint8Array,
  signal: AbortSignal,
): Promise<Receipt> {
  await awaitQuorum(connection);
  return (connection.client as AppClient).forwardForReceipt(bundle, { timeoutMs: FORWARD_MS, signal });
}

/** Works like `forwardBundle`, but the only outcome has the receipt of the whole bundle, and no result. */
export async function forwardWhole(
  connection: GatewayConnection,
  bundle: Uint8Array,
  signal: AbortSignal,
): Promise<readonly object[]> {
  const { file } = connection.epochs;
  try {
    const receipt = await forwardForReceipt(connection, bundle, signal);
    return [{ status: "answered", seq: receipt.header.seq, receipt: receiptText(receipt, file) }];
  } catch (error) {
    if (!(error instanceof NarsesError) || !UNANSWERED.includes(error.code)) throw error;
    return [failed(error, file)];
  }
}

export interface SignedRequest {
  readonly asked: Asked;
  readonly caller: Caller;
  readonly bundle: Uint8Array;
  /** The last epoch that the signer has read, if it has named one. */
  readonly epoch: unknown;
}

type Forward<T> = (connection: GatewayConnection, bundle: Uint8Array, signal: AbortSignal) => Promise<T>;

/** The checks that a bundle passes after its token, whether it comes over HTTP or on the WebSocket. */
export class Forwards {
  readonly #options: Pick<GatewayOptions, "connection">;
  readonly #gate: KeyGate;
  readonly #room = new FairShare(GATEWAY_FORWARDED_BYTES_MAX);

  constructor(options: Pick<GatewayOptions, "connection">, gate: KeyGate) {
    this.#options = options;
    this.#gate = gate;
  }

  async run<T>({ asked, caller, bundle, epoch }: SignedRequest, forward: Forward<T>): Promise<T> {
    const connection = await this.#options.connection();
    const current = connection.epochs.current.cluster.epoch;
    if (typeof epoch === "number" && epoch < current) {
      const message = `the cluster is in epoch ${current}; read it from /cluster, and send the bundle again`;
      throw new HttpError(409, "EPOCH_STALE", message, "epoch");
    }
    await this.#gate.allowSigner(asked, () => decode(bundle, connection).publicKey);
    const size = PLACE_BYTES + bundle.length;
    // The client checks every signature later, but a forged bundle must displace nobody.
    if (!this.#room.hasRoomFor(size))
      checkClientSignature("the signed bundle", connection.epochs.current, decode(bundle, connection));
    const displaced = new AbortController();
    const release = this.#room.take(caller, size, () => displaced.abort(overloaded()));
    if (release === undefined) throw overloaded();
    try {
      return await forward(connection, bundle, displaced.signal);
    } finally {
      release();
    }
  }
}

const overloaded = (): NarsesError =>
  new NarsesError("OVERLOADED", "too many forwarded bundles are still unanswered; send this one again later");
