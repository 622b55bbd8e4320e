/**
 * Decides what a stranger may do. A stranger is a caller without a token at a gateway that demands none. It gets what
 * the replicas would give it, and never what they give only to the gateway's key.
 */
import { toHex, type ClusterConfig } from "@narses/core";
import { HttpError } from "./http-error.ts";
import { CHALLENGES } from "../listen/challenges.ts";

export const strangersMayRead = ({ reads }: ClusterConfig): boolean => reads === undefined;

/** A client gets its results as a reader, so it must be one to submit. */
export const strangersMaySubmit = (cluster: ClusterConfig): boolean =>
  cluster.clients === "open" && strangersMayRead(cluster);

/** With KEY_NEEDED, `connectGateway` repeats the request with a proof of its key. */
export function strangerRefused(code: "TOKEN_NEEDED" | "KEY_NEEDED" = "TOKEN_NEEDED"): HttpError {
  const message =
    'this cluster admits only known keys, so send the header "authorization: Bearer TOKEN" with the token that the ' +
    "gateway has printed; if it has printed none, start it again, or start it with --tokens";
  return new HttpError(401, code, message).withHeader("www-authenticate", CHALLENGES.missing);
}

/** @throws HttpError ACCESS_DENIED if the cluster lists its readers, and this key is not among them. */
export function requireListedReader({ reads, clientKeys }: ClusterConfig, publicKey: Uint8Array): void {
  const key = toHex(publicKey);
  if (reads !== "listed" || clientKeys.includes(key)) return;
  const message = `this cluster answers only listed keys; have the key admitted with \`cluster plan --admit ${key}\``;
  throw new HttpError(403, "ACCESS_DENIED", message, "key");
}
