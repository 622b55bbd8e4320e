/** The values of the header `WWW-Authenticate` with which a server refuses a bearer token, as RFC 6750 defines them. */
export const CHALLENGES = {
  missing: 'Bearer realm="narses"',
  invalid: 'Bearer realm="narses", error="invalid_token"',
  insufficient: 'Bearer realm="narses", error="insufficient_scope"',
} as const;
