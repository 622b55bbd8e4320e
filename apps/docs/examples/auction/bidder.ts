import { generateSeed, toHex, type AppClient, type Receipt } from "narses";
import { sealOf, type AuctionEvent, type Bid, type Op, type Question, type Standing } from "./messages.ts";

export type AuctionClient = AppClient<Op, string, Question, Standing>;

/** Commits a bid, reveals it when bidding is over, and returns the final standing with its receipt. */
export async function takePart(client: AuctionClient, bid: Bid): Promise<{ result: Standing; receipt: Receipt }> {
  const { lot, amount } = bid;
  const salt = toHex(generateSeed());
  // Subscribe first, so that the end of bidding cannot be missed.
  const events = await client.subscribe<AuctionEvent>();
  try {
    await client.submit({ type: "commit", lot, seal: sealOf(bid, salt) });
    for await (const { event } of events) {
      if (event.lot !== lot) continue;
      if (event.type === "revealing") await client.submit({ type: "reveal", lot, amount, salt });
      if (event.type === "closed") break;
    }
  } finally {
    await events.return();
  }
  return client.query({ type: "standing", lot });
}
