/** The files that supervise the state machine keep opening, and damage in them is ignored. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { openSupervision } from "../src/home/supervision.ts";

const EXECUTING =
  '{"seq":7,"timedOut":true,"operation":{"seq":7,"batch":"abab","bundle":null,"index":1,"client":"cd","rid":2,"timer":"t"}}   ';
const ABANDONED = '[{ "config": "abandon …", "signatures": [{ "key": "0a", "signature": "0102" }] }]\n';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "narses-supervision-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

function open(executing: string, abandoned: string, retry = false): ReturnType<typeof openSupervision> {
  writeFileSync(join(directory, "executing"), executing);
  writeFileSync(join(directory, "abandoned.json"), abandoned);
  return openSupervision(directory, { limitMs: 20, retry });
}

test("the stored samples open, and a retry forgets only the operation", () => {
  expect(open(EXECUTING, ABANDONED)).toMatchObject({
    earlier: { seq: 7, timedOut: true, operation: { bundle: null, index: 1, timer: "t" } },
    decisions: [{ config: "abandon …", signatures: [{ key: "0a", signature: Uint8Array.of(1, 2) }] }],
  });
  expect(open(EXECUTING, ABANDONED, true).earlier).toEqual({ seq: 7 });
});

test("damaged files count as absent", () => {
  expect(open(EXECUTING.slice(9), ABANDONED.replace("0102", "01x2"))).toMatchObject({
    earlier: undefined,
    decisions: [],
  });
});

test("the time limit ends even a function that catches every error", () => {
  const stubborn = (): never => {
    for (;;) {
      try {
        for (;;);
      } catch {
        // An interruption is no exception, so this is never reached.
      }
    }
  };
  expect(open("", "").within(stubborn)).toBeUndefined();
});
