/** What a process remembers of links never changes a verdict. */
import { epoch, toHex, type ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { chainOf, linkOf, own } from "../../execution/test/support/links.ts";
import { clusterOf, keyOf } from "../../execution/test/support/members.ts";
import { Epochs, membershipOf } from "../src/epochs/epochs.ts";

const founded = { ...clusterOf(4), name: "remembered" };
const known = await chainOf(founded, 3);
const THIEVES = [0, 1, 2].map((id) => [id, `thief ${id}`] as const);
const copy = () => structuredClone(known.file) as ClusterConfig & { links: string[] };
const forgedAfter = (ended: number): Promise<Uint8Array> =>
  linkOf(known.of(ended) ?? known.first, 8 * (ended + 1), { ...founded, epoch: epoch(ended + 1) }, THIEVES);

function giveKeysToThieves({ replicas }: ClusterConfig): void {
  for (const [id, name] of THIEVES) Object.assign(replicas[id] ?? {}, { publicKey: toHex(keyOf(name).publicKey) });
}

test("a file is refused if a link in it is replaced after the file has passed", async () => {
  const file = copy();
  expect(new Epochs(file).count).toBe(4);
  file.links[1] = (await forgedAfter(1)).toBase64();
  expect(() => new Epochs(file)).toThrow("links[1]");
});

test("the known links of one cluster prove nothing for a file that was altered in place", () => {
  const file = copy();
  expect(new Epochs(file).count).toBe(4);
  giveKeysToThieves(file);
  expect(() => new Epochs(file)).toThrow("links[0]");
});

test.each([0, 3])("a caller who alters the keys of its epoch %i makes no forged link pass", async (ended) => {
  const forged = await forgedAfter(ended);
  const file = { ...copy(), links: copy().links.slice(0, ended) };
  const careless = new Epochs(structuredClone(file));
  giveKeysToThieves(careless.current.cluster);
  expect(() => careless.add(forged)).toThrow("is not signed");
  expect(() => new Epochs(file).add(forged)).toThrow("is not signed");
  expect(new Epochs(file).current.cluster.replicas).toEqual(founded.replicas);
});

test("a caller who alters the start, the links or the file of its chain changes no other chain", () => {
  const careless = new Epochs(copy());
  Object.assign(careless.current.start, { seq: 0 });
  Object.assign(careless.current.start.header ?? {}, { timestampMs: 0 });
  careless.linksAfter(0)[0]?.fill(0);
  (careless.file.links as string[]).length = 0;
  const other = new Epochs(copy());
  expect(other.current.start).toMatchObject({ seq: 24, header: { timestampMs: 24_000 } });
  expect(other.file).toEqual(known.file);
});

test("links that one caller has learned do not end the last epoch of another caller's file", async () => {
  const short = { ...copy(), links: copy().links.slice(0, 1) };
  const [, ofSecond = new Uint8Array()] = known.linksAfter(0);
  const learner = new Epochs(short);
  const bystander = new Epochs(short);
  const second = learner.current;
  learner.add(ofSecond);
  expect([bystander.count, bystander.linksAfter(0).length]).toEqual([2, 1]);
  expect(second.end?.seq).toBe(16);
  expect(membershipOf(short, ofSecond).end).toBeUndefined();

  const fork = await linkOf(new Epochs(short).current, 40, { ...founded, epoch: epoch(2) }, own(0, 1, 2));
  expect(new Epochs(short).add(fork).start.seq).toBe(40);
  expect(() => learner.adopt(fork)).toThrow("two ends");
});

test("a file that is passed again gives every epoch the same start, end and predecessor", () => {
  const placesIn = (epochs: Epochs): unknown =>
    [0, 1, 2, 3].map((number) => {
      const { start, end, previous } = epochs.of(number) ?? epochs.first;
      return [start.seq, end?.seq, previous?.end?.seq];
    });
  const expected = [
    [0, 8, undefined],
    [8, 16, 8],
    [16, 24, 16],
    [24, undefined, 24],
  ];
  for (const epochs of [known, new Epochs(copy()), new Epochs(copy())]) expect(placesIn(epochs)).toEqual(expected);
});

test("each slot belongs to the epoch that ordered it", () => {
  const epochsAt = [0, 8, 9, 16, 17, 24, 25, 1_000].map((seq) => known.at(seq).cluster.epoch);
  expect(epochsAt).toEqual([0, 0, 1, 1, 2, 2, 3, 3]);
});

test("a link with a line break is written back without it, and other text is refused", () => {
  const { links } = copy();
  expect(new Epochs({ ...founded, links: links.map((link) => `${link}\n`) }).file.links).toEqual(links);
  expect(() => new Epochs({ ...founded, links: links.map((link) => `${link}!`) })).toThrow("not base64");
});

test("a subclass checks every epoch, although the process has verified the same file before", () => {
  const checked: number[] = [];
  class Checking extends Epochs {
    protected override check(next: ClusterConfig): void {
      checked.push(next.epoch);
    }
  }
  expect([new Epochs(copy()).count, new Checking(copy()).count, checked]).toEqual([4, 4, [1, 2, 3]]);
});

test("a link that skips an epoch, or that ends one before the first, is not adopted", () => {
  const [ofFirst = new Uint8Array(), , ofThird = new Uint8Array()] = known.linksAfter(0);
  const invalid = expect.objectContaining({ code: "RECEIPT_INVALID" });
  expect(() => new Epochs(founded).adopt(ofThird)).toThrow(invalid);
  expect(() => new Epochs({ ...founded, epoch: epoch(1) }).adopt(ofFirst)).toThrow(invalid);
});
