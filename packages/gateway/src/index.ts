/** The HTTP gateway of any application, and the certificates and tokens of every server. */
export { parseExactJson, toJson } from "./http/exact-json.ts";
export { forwardBundle, type ForwardedOutcome } from "./http/forward.ts";
export { HttpError } from "./http/http-error.ts";
export type {
  GatewayConnection,
  GatewayGuard,
  GatewayMirror,
  GatewayOptions,
  GatewayRoutes,
  GatewaySigner,
  MirrorGatewayOptions,
  SignedAnswer,
} from "./http/options.ts";
export { awaitQuorum, executedSeq, requireQuorum } from "./http/quorum.ts";
export type { Rate } from "./http/rate-limit.ts";
export { RECEIPT_TYPE, receiptDocument, receiptText } from "./http/receipts.ts";
export { startGateway, type Gateway } from "./http/server.ts";
export {
  CREDENTIALS_POLL_MS,
  expiryOf,
  readCertificate,
  reloadCertificate,
  type Certificate,
  type CertificateFiles,
} from "./listen/certificates.ts";
export {
  bearerToken,
  parseSingleToken,
  parseTokens,
  readTokenFile,
  readTokenText,
  readTokens,
  type KeyedTokens,
  type TokenRole,
  type Tokens,
} from "./listen/tokens.ts";
export { strangersMayRead, strangersMaySubmit } from "./http/strangers.ts";
export { OwnToken, tokenAdvice } from "./listen/own-token.ts";
export { requireUsers } from "./listen/token-users.ts";
export { formatAddress, isLoopback, parseAddress, type Address } from "./listen/address.ts";
export { eventDocument } from "./http/event-hub.ts";
export { fromJsonSchema, jsonSchemaOf } from "./http/json-schema.ts";
export { KeyJournal } from "./http/key-journal.ts";
export { keyConflict, operationHash } from "./http/keyed-submits.ts";
export { checkExposure, checkServiceExposure } from "./listen/exposure.ts";
export { createSigner } from "./http/signer.ts";
export { createSignerPool, type ClosingSigner } from "./http/signer-pool.ts";
export { createHttpServer, readBody, sendPage, whenAnswered, whyPageIsRefused } from "./listen/http.ts";
export { hasTrustedCertificate, listen, urlOf, type Listener, type PortOptions } from "./listen/listener.ts";
export {
  gatewayPages,
  jsonPage,
  probePage,
  replicaMetrics,
  textPage,
  type Metric,
  type Page,
  type Pages,
} from "./listen/pages.ts";
export { openProbePorts, parseProbeUrls } from "./listen/probe-ports.ts";
export { CHALLENGES } from "./listen/challenges.ts";
