/** The files that supervise the state machine keep opening, and damage in them is ignored. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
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
  return openSupervision(directory, { markerDirectory: directory, isNew: false, limitMs: 20, retry });
}

test("the stored samples open, and a retry forgets only the operation", () => {
  expect(open(EXECUTING, ABANDONED)).toMatchObject({
    earlier: { seq: 7, timedOut: true, operation: { bundle: null, index: 1, timer: "t" } },
    decisions: [{ config: "abandon …", signatures: [{ key: "0a", signature: Uint8Array.of(1, 2) }] }],
  });
  expect(open(EXECUTING, ABANDONED, true).earlier).toEqual({ seq: 7 });
});

function reopen(): ReturnType<typeof openSupervision> {
  const data = join(directory, "data");
  mkdirSync(data, { recursive: true });
  return openSupervision(data, { markerDirectory: directory, isNew: false, limitMs: 20, retry: false });
}

test("the note of finished slots is complete after a kill or a stop, but not after a power cut or release 0.3", () => {
  expect(open(EXECUTING, "").finished.isComplete).toBe(false);
  const path = join(directory, "data/executing");
  const reboot = (): void => writeFileSync(path, readFileSync(path, "utf8").replace(/"boot":"(?!closed)/, "$&earlier"));
  const running = reopen();
  running.noteFinished(6);
  running.note({ seq: 7 });
  expect(reopen().finished).toEqual({ seq: 6, isComplete: true });
  reboot();
  expect(reopen().finished).toEqual({ seq: 6, isComplete: false });
  running.close();
  reboot();
  expect(reopen()).toMatchObject({ earlier: { seq: 7 }, finished: { seq: 6, isComplete: true } });
});

test("a pledge and a decision outlive the data directory", () => {
  const pledge = { operation: JSON.parse(EXECUTING).operation, decision: "abandon …" };
  const decisions = [{ config: "abandon …", signatures: [] }];
  reopen().storePledge(pledge);
  reopen().store(decisions);
  rmSync(join(directory, "data"), { recursive: true });
  expect(reopen()).toMatchObject({ pledge, decisions, finished: { isComplete: false } });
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

test("the note that ends a slot announces the next, and a kill always finds the slot or operation under way", () => {
  const running = reopen();
  running.note({ seq: 1 });
  running.noteFinished(1);
  expect(reopen()).toMatchObject({ earlier: { seq: 2 }, finished: { seq: 1 } });
  running.note({ seq: 2 });
  expect(reopen().earlier).toEqual({ seq: 2 });
  running.noteFinished(2);
  running.note({ seq: 9 });
  expect(reopen().earlier).toEqual({ seq: 9 });
  // A restart can raise the finished slot as a precaution. That does not show that slot 9 ends.
  const restarted = reopen();
  restarted.noteFinished(9);
  expect(reopen().earlier).toEqual({ seq: 9 });
  running.close();
  restarted.close();
});
