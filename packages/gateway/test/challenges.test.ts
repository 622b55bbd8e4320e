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

test("behind a proxy, neither a stranger nor another token can use up the rate of a token", () => {
  const options = {
    tokens: { roleOf: (token: string) => (token.startsWith("known") ? "reader" : undefined) },
    behindProxy: true,
    rate: { perSecond: 0.001, burst: 1 },
  };
  const guard = createGuard(options as Parameters<typeof createGuard>[0]);
  const statusOf = (token: string) => {
    const raw = new Request("http://127.0.0.1/status", { headers: { authorization: `Bearer ${token}` } });
    try {
      guard.allow({ req: { raw }, env: { incoming: { socket: { remoteAddress: "127.0.0.1" } } } }, "reader", 1);
      return 200;
    } catch (error) {
      return (error as { status: number }).status;
    }
  };
  expect(["x", "y", "known-1", "known-1", "known-2"].map(statusOf)).toEqual([401, 429, 200, 429, 200]);
});
