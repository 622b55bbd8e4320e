/** A replica's mailbox keeps the approvers' plans, and no approver can take another's room. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { changeTo, Epochs, signChange, withExpiry } from "@narses/client";
import { epoch, toHex, type ClusterConfig, type SigningKey } from "@narses/core";
import { namedTestKey } from "@narses/crypto";
import { silentLogger } from "@narses/runtime";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { PLANS_PER_APPROVER_MAX } from "../src/limits.ts";
import { planFilesIn } from "../src/reconfiguration/mailbox-files.ts";
import { Mailbox } from "../src/reconfiguration/mailbox.ts";
import { createPlansCall, plansSigningInput } from "../src/reconfiguration/plans-call.ts";
import { planIdOf, type PostedStep } from "../src/reconfiguration/posted-plan.ts";
import { trialOf } from "../src/reconfiguration/preflight.ts";
import SAMPLE from "./stored/mailbox-1.json" with { type: "json" };

const [acme, birch, cobalt, elm] = ["acme", "birch", "cobalt", "elm"].map(namedTestKey) as [
  SigningKey,
  SigningKey,
  SigningKey,
  SigningKey,
];
const hex = ({ publicKey }: SigningKey) => toHex(publicKey);
/** Acme, Birch and Cobalt are its administrators, and two must sign. */
const cluster = SAMPLE.cluster as unknown as ClusterConfig;
const { clusterId } = new Epochs(cluster);
const refused = (code: string) => expect.objectContaining({ code });

function planOf(number: number, signers: readonly SigningKey[], more: Partial<ClusterConfig> = {}): PostedStep[] {
  const next = {
    ...cluster,
    epoch: epoch(1),
    parameters: { ...cluster.parameters, pendingBundlesMax: 100 + number },
    ...more,
  };
  const signed = (unsigned: ReturnType<typeof changeTo>) =>
    signers.reduce((change, key) => signChange(clusterId, change, key), unsigned);
  return [{ ...signed(withExpiry(changeTo(next), 1_000 + number)), trial: signed(trialOf(next)).signatures }];
}
const idOf = (number: number) => planIdOf(clusterId, planOf(number, []));

function open(directory = temporaryDirectory()) {
  const world = { nowMs: 0, isEnding: false, withdrawn: [] as string[] };
  const mailbox = new Mailbox({
    epochs: new Epochs(cluster),
    files: planFilesIn(directory, silentLogger),
    wallMs: () => world.nowMs,
    isEnding: () => world.isEnding,
    hasWithdrawn: (key) => world.withdrawn.includes(key),
    isVoid: () => false,
  });
  const post = (number: number, key: SigningKey) => mailbox.post(hex(key), planOf(number, [key]));
  const waiting = () => mailbox.waiting().map(({ id }) => id);
  return { mailbox, world, directory, post, waiting };
}

test("the signatures of a plan add up, and outlast a restart", () => {
  const { directory, post } = open();
  post(1, acme);
  expect(post(1, birch).steps).toEqual(planOf(1, [acme, birch]));
  expect(open(directory).mailbox.waiting()).toEqual([
    { id: idOf(1), signed: [acme, birch].map(hex), expiresAtMs: 1_001 },
  ]);
});

test("the stored sample opens with its plan and its signatures", () => {
  const directory = temporaryDirectory();
  open(directory).post(1, acme);
  writeFileSync(join(directory, "plans", `${SAMPLE.id}.json`), JSON.stringify(SAMPLE.file));
  expect(open(directory).mailbox.fetch(hex(cobalt), SAMPLE.id).steps).toEqual(planOf(1, [acme, birch]));
});

test("an approver displaces only its own plans, even those that it has posted first", () => {
  const { directory, post, waiting } = open();
  post(0, birch);
  post(1, acme);
  post(1, birch);
  for (let number = 2; number < 50; number++) post(number, acme);
  const newest = Array.from({ length: PLANS_PER_APPROVER_MAX }, (_, i) => idOf(50 - PLANS_PER_APPROVER_MAX + i));
  expect(waiting()).toEqual([idOf(0), idOf(1), ...newest]);
  expect(readdirSync(join(directory, "plans"))).toHaveLength(2 + PLANS_PER_APPROVER_MAX);
});

test("a plan that has expired gives its place up before an older one that waits", () => {
  const { world, post, waiting } = open();
  for (const number of [20, 1, 21, 22, 23, 24, 25, 26]) post(number, acme);
  world.nowMs = 1_002;
  expect(() => post(1, birch)).toThrow(refused("EPOCH_STALE"));
  post(27, acme);
  expect(waiting()).toEqual([20, 21, 22, 23, 24, 25, 26, 27].map(idOf));
});

test("a wrong signature neither counts, nor displaces a valid one", () => {
  const { mailbox, post } = open();
  post(1, acme);
  const [step] = planOf(1, [birch, elm]) as [PostedStep];
  const forged = [acme, cobalt].map((key) => ({ key: hex(key), signature: new Uint8Array(64) }));
  const posted = [{ ...step, signatures: [...forged, ...step.signatures], trial: [...forged, ...step.trial] }];
  expect(mailbox.post(hex(birch), posted).steps).toEqual(planOf(1, [acme, birch]));
  expect(() => mailbox.post(hex(cobalt), posted)).toThrow(refused("CHANGE_UNSIGNED"));
});

test("a key that is no approver's reaches only the plan that names it, and gets no place", () => {
  const { mailbox, directory, post } = open();
  const naming = (signers: SigningKey[]) => planOf(2, signers, { admins: { threshold: 1, keys: [hex(elm)] } });
  const id = planIdOf(clusterId, naming([]));
  post(1, acme);
  expect(() => mailbox.post(hex(elm), naming([elm]))).toThrow(refused("NOT_ALLOWED"));
  mailbox.post(hex(acme), naming([acme]));
  expect(() => mailbox.fetch(hex(elm), idOf(1))).toThrow(refused("NOT_ALLOWED"));
  expect(mailbox.post(hex(elm), naming([elm])).steps).toEqual(naming([acme, elm]));
  expect(JSON.parse(readFileSync(join(directory, "plans", `${id}.json`), "utf8")).places).toEqual({ [hex(acme)]: 2 });
});

test("a plan stops waiting when its signers have withdrawn, or when a change is decided", () => {
  const { mailbox, world, post, waiting } = open();
  post(1, acme);
  post(2, birch);
  world.withdrawn = [hex(acme)];
  expect([waiting(), mailbox.fetch(hex(birch), idOf(1)).withdrawn]).toEqual([[idOf(2)], [hex(acme)]]);
  world.isEnding = true;
  expect(waiting()).toEqual([]);
});

test("a plan beyond the limit, or for an unknown epoch, is not stored", () => {
  const { mailbox, waiting } = open();
  const clientKeys = Array.from({ length: 1_000 }, (_, i) => hex(namedTestKey(`client ${i}`)));
  expect(() => mailbox.post(hex(acme), planOf(1, [acme], { clientKeys }))).toThrow(refused("REQUEST_TOO_LARGE"));
  expect(() => mailbox.post(hex(acme), planOf(1, [acme], { epoch: epoch(2) }))).toThrow(refused("UNAVAILABLE"));
  expect(waiting()).toEqual([]);
});

test("a damaged file costs only its own plan", () => {
  const { directory, post } = open();
  for (const number of [1, 2, 3]) post(number, acme);
  const path = (number: number) => join(directory, "plans", `${idOf(number)}.json`);
  writeFileSync(path(1), readFileSync(path(1), "utf8").replace('pendingBundlesMax\\":101', 'pendingBundlesMax\\":999'));
  writeFileSync(path(2), "{");
  expect(open(directory).waiting()).toEqual([idOf(3)]);
});

test("a replica cannot use an approver's proof at another replica", () => {
  const [own, other] = ["0", "1"].map((digit) => digit.repeat(64)) as [string, string];
  const call = createPlansCall(open().mailbox, clusterId, own);
  const ask = (networkKey: string) =>
    call({ key: hex(acme), signature: acme.sign(plansSigningInput(clusterId, networkKey)), id: idOf(1) });
  expect(ask(own)).toMatchObject({ waiting: [] });
  expect(() => ask(other)).toThrow(refused("SIGNATURE_INVALID"));
});
