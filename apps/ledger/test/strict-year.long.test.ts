/** Plays a year of files on four real replicas, which prune, while the paying bank changes its key. */
import { afterAll, expect, test } from "vitest";
import { archive, as, beginDay, changeKey, connectedAs, found, prune, RECOMMENDED, stop } from "./consortium.ts";
import { FUNDS, PAYEES, PAYERS, YearOfFiles } from "./year-of-files.ts";

afterAll(stop);

async function beginMonth(month: number): Promise<void> {
  beginDay(30 * month);
  await archive();
  if (month % 6 === 3) await changeKey("d", PAYERS);
  if (month % 6 === 4) await prune();
}

test("no order of a year is paid twice, or left unpaid in silence", { timeout: 1_800_000 }, async () => {
  beginDay(0);
  await found(RECOMMENDED);
  for (const id of PAYEES) await as("b", `account create ${id}`);
  for (const id of PAYERS) {
    await as("d", `account create ${id}`);
    await as("a", `issue ${id} ${FUNDS / 100} EUR`);
  }
  const year = new YearOfFiles({ connected: (use) => connectedAs("d", use), beginMonth }, 9);
  await year.play();
  expect(Object.keys(year.seen)).toHaveLength(7);
});
