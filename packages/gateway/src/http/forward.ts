/** Submits a bundle that its own client has signed, and describes the outcomes. */
import type { AppClient } from "@narses/client";
import { NarsesError, refusalOf, type ClusterConfig, type Receipt } from "@narses/core";
import { receiptText } from "./receipts.ts";
import type { GatewayConnection } from "./options.ts";
import { awaitQuorum } from "./quorum.ts";

/** The timeout for a forwarded bundle. Its signer may send it again afterwards. */
const FORWARD_MS = 15_000;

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

/** Returns the key that a bundle names. The client checks its signature before the bundle takes a place. */
export function signerOf(bundle: Uint8Array, { epochs }: GatewayConnection): Uint8Array {
  const decoded = epochs.current.codec.decodeBundle(bundle);
  if (decoded.ok) return decoded.value.publicKey;
  const problem = `these are not the bytes of a signed bundle of this cluster: ${decoded.rejection.detail}`;
  throw new NarsesError("FRAME_INVALID", problem);
}

/**
 * Forwards a signed bundle, as `POST /forward` does, and returns the outcome of each operation.
 * @throws HttpError CLUSTER_UNREACHABLE, and the errors of the client's `forward`.
 * @example
 * const [outcome] = await forwardBundle(connection, Buffer.from(body.bundle, "base64"));
 */
export async function forwardBundle(connection: GatewayConnection, bundle: Uint8Array): Promise<ForwardedOutcome[]> {
  await awaitQuorum(connection);
  const settled = await (connection.client as AppClient).forward(bundle, { timeoutMs: FORWARD_MS });
  const cluster = connection.epochs.file;
  return settled.map((each) => {
    if (each.status === "rejected") return failed(each.reason, cluster);
    const { result, seq, receipt } = each.value;
    return { status: "ok", result, seq, receipt: receiptText(receipt, cluster) };
  });
}
