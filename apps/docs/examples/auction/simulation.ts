import type { Invariant, NextOperation } from "narses/simulator";
import { lots } from "./app.ts";
import { COMPANIES, sealOf, type Op } from "./messages.ts";

export { app } from "./app.ts";

const SALT = "0".repeat(64);

/** Returns a random operation. Many come in the wrong phase, so the refusals are tested too. */
export const operation: NextOperation<Op> = (random, client) => {
  const company = COMPANIES[client % COMPANIES.length] ?? "acme";
  const lot = `lot-${random.int(1, 3)}`;
  const amount = 100 + client;
  return random.pick<Op>([
    { type: "join", company },
    { type: "open", lot, phaseMs: 400 },
    { type: "commit", lot, seal: sealOf({ lot, company, amount }, SALT) },
    { type: "reveal", lot, amount, salt: SALT },
  ]);
};

/** Once a lot is closed, no revealed bid is above the winner's. */
export const invariant: Invariant = (store) =>
  lots.all(store).every(({ value: { phase, bids, winner } }) => {
    const highest = Math.max(0, ...bids.map(({ amount }) => amount ?? 0));
    return phase !== "closed" || highest === (winner?.amount ?? 0);
  });
