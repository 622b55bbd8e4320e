/** Serves the page `/inspect`, and its lists. Only a reader gets a list. */
import { INSPECTED_LISTS, type Inspect } from "@narses/client";
import type { Hono } from "hono";
import { ORDERED_COST, type Guard } from "./guard.ts";
import { HttpError } from "./http-error.ts";
import { INSPECT_HEADERS, INSPECT_PAGE } from "./inspect-page.ts";
import { jsonResponse } from "./json.ts";
import type { KeyGate } from "./key-gate.ts";
import type { MirrorGatewayOptions } from "./options.ts";
import { executedSeq } from "./quorum.ts";

interface InspectParts {
  readonly options: MirrorGatewayOptions;
  readonly guard: Guard;
  readonly gate: KeyGate;
  readonly inspect: Inspect;
}

export function addInspectRoutes(app: Hono, { options, guard, gate, inspect }: InspectParts): void {
  // A browser cannot send a token for a page, and this one holds no data.
  app.get("/inspect", (context) => {
    guard.admit(context, 1);
    return new Response(INSPECT_PAGE, { headers: INSPECT_HEADERS });
  });
  app.get("/inspect/:list", async (context) => {
    const mayShow = options.inspectsOpenly === true ? undefined : await gate.allowInspector(context, ORDERED_COST);
    const list = INSPECTED_LISTS.find((name) => name === context.req.param("list"));
    if (list === undefined) throw new HttpError(404, "NOT_FOUND", `the lists are ${INSPECTED_LISTS.join(", ")}`);
    const { filter = "", refused, after } = context.req.query();
    const atLeastSeq = await executedSeq(await options.connection());
    const page = await inspect({ list, filter, onlyRefused: refused === "true", after, atLeastSeq });
    // One of the blocks on the page may have taken the caller's right away.
    await mayShow?.(page.seq);
    return jsonResponse(page);
  });
}
