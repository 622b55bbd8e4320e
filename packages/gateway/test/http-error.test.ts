/** Tests how the errors of a client become HTTP answers. */
import { NarsesError } from "@narses/core";
import { expect, test, vi } from "vitest";
import { answerTo } from "../src/http/http-error.ts";

test("the refusal of a fast read keeps its code, although it has no receipt", async () => {
  const refusal = new NarsesError("APP_REJECTED", "no", { code: "UNKNOWN", message: "no", seq: 7 });
  const answer = await answerTo(refusal, { cluster: vi.fn(), refusalStatus: {}, note: vi.fn() });
  expect(answer).toMatchObject({ status: 422, error: { code: "UNKNOWN", seq: 7 } });
});
