/** A refusal of a token tells a client's library what was wrong, as RFC 6750 defines it. */
import { expect, test } from "vitest";
import { createGuard, type Asked } from "../src/http/guard.ts";

const tokens = { roleOf: (token: string) => (token === "known" ? ("reader" as const) : undefined) };

test.each([
  [{}, 401, 'Bearer realm="narses"'],
  [{ authorization: "Bearer other" }, 401, 'Bearer realm="narses", error="invalid_token"'],
  [{ authorization: "Bearer known" }, 403, 'Bearer realm="narses", error="insufficient_scope"'],
])("a write with the headers %j gets the status %i and its challenge", (headers, status, challenge) => {
  const guard = createGuard({ tokens } as Parameters<typeof createGuard>[0]);
  const asked = { req: { raw: new Request("http://127.0.0.1/submit", { headers }) } } as Asked;
  expect(() => guard.allow(asked, "writer", 1)).toThrow(
    expect.objectContaining({ status, headers: { "www-authenticate": challenge } }),
  );
});
