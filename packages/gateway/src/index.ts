/** The HTTP gateway of any application, and the certificates and tokens of every server. */
export { toJson } from "./http/exact-json.ts";
export { forwardBundle, type ForwardedOutcome } from "./http/forward.ts";
export { HttpError } from "./http/http-error.ts";
export type {
  GatewayConnection,
  GatewayGuard,
  GatewayOptions,
  GatewayRoutes,
  GatewaySigner,
  SignedAnswer,
} from "./http/options.ts";
export { requireQuorum } from "./http/quorum.ts";
export type { Rate } from "./http/rate-limit.ts";
export { receiptText } from "./http/receipts.ts";
export { startGateway, type Gateway } from "./http/server.ts";
export {
  expiryOf,
  readCertificate,
  reloadCertificate,
  type Certificate,
  type CertificateFiles,
} from "./listen/certificates.ts";
export { readTokens, type TokenRole, type Tokens } from "./listen/tokens.ts";
export { formatAddress, isLoopback, type Address } from "./listen/address.ts";
