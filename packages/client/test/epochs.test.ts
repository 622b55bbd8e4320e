/** Tests how the chain of epochs takes links that arrive twice, or after a gap. */
import { InvariantViolation, NarsesError } from "@narses/core";
import { expect, test } from "vitest";
import { Epochs } from "../src/epochs/epochs.ts";
import { twoEpochs } from "./support/two-epochs.ts";

const complete = await twoEpochs();
const links = complete.linksAfter(0);

test("a link that is adopted twice adds its epoch once", () => {
  const epochs = new Epochs(complete.first.cluster);
  for (const link of [...links, ...links]) epochs.adopt(link);
  expect(epochs.file).toEqual(complete.file);
});

test("a damaged link in a cluster file is named", () => {
  const damaged = { ...complete.file, links: [btoa("damaged")] };
  expect(() => new Epochs(damaged)).toThrow("links[0] of the cluster file");
});

test.each([
  new NarsesError("CONFIG_INVALID", "the epoch is refused"),
  Object.assign(new Error("the epoch is refused"), { code: "RECEIPT_INVALID" }),
])("a sound link is not called damaged if a subclass refuses it with a $name", (refusal) => {
  class Refusing extends Epochs {
    protected override check(): void {
      throw refusal;
    }
  }
  expect(() => new Refusing(complete.file)).toThrow(/^the epoch is refused/);
});

test("a mistyped parameter, with which no link verifies, is named", () => {
  const parameters = { ...complete.file.parameters, logWindows: 3 };
  expect(() => new Epochs({ ...complete.file, parameters })).toThrow("logWindows");
});

test("a list of links cannot begin after an epoch that is still unknown", () => {
  expect(() => new Epochs(complete.first.cluster).follow(links, 1)).toThrow(InvariantViolation);
});
