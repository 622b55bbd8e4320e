import { declareTypes, defineApplication, defineTable, toHex, type HandlerContext } from "narses";
import { operation, question, sealOf, type AuctionEvent, type Op, type Refusal, type Standing } from "./messages.ts";

interface Auction extends Standing {
  phaseMs: number;
  bids: { company: string; seal: string; amount: number | null }[];
}

export const lots = defineTable<Auction>("lot/");
const companyOfKey = defineTable<string>("key/");
const keyOfCompany = defineTable<string>("company/");

const types = declareTypes<{ event: AuctionEvent; refusal: Refusal }>();
type Context = HandlerContext<Op, typeof types>;

function sender({ store, publicKey, refusal }: Context): string {
  const company = companyOfKey.get(store, toHex(publicKey));
  if (company === undefined) throw refusal("NOT_JOINED", "this key has not joined");
  return company;
}

function load({ store, refusal }: Context, lot: string, phase?: Standing["phase"]): Auction {
  const auction = lots.get(store, lot);
  if (auction === undefined) throw refusal("NO_SUCH_LOT", `there is no lot ${lot}`);
  if (phase !== undefined && auction.phase !== phase) throw refusal("WRONG_PHASE", `lot ${lot} is ${auction.phase}`);
  return auction;
}

function save({ store, emit }: Context, lot: string, auction: Auction, type: AuctionEvent["type"]): string {
  lots.put(store, lot, auction);
  emit({ lot, type });
  return type;
}

function startPhase(context: Context, lot: string, auction: Auction): string {
  context.schedule(lot, context.time + auction.phaseMs, { type: "advance", lot });
  return save(context, lot, auction, auction.phase);
}

export const app = defineApplication({
  types,
  operation,
  handlers: {
    join({ company }, { store, publicKey, refusal }) {
      if (companyOfKey.get(store, toHex(publicKey)) !== undefined || keyOfCompany.get(store, company) !== undefined)
        throw refusal("ALREADY_JOINED", "this key or this company has already joined");
      companyOfKey.put(store, toHex(publicKey), company);
      keyOfCompany.put(store, company, toHex(publicKey));
      return "joined";
    },
    open({ lot, phaseMs }, context) {
      sender(context);
      if (lots.get(context.store, lot) !== undefined) throw context.refusal("LOT_EXISTS", `lot ${lot} already exists`);
      return startPhase(context, lot, { phase: "bidding", phaseMs, bids: [], winner: null });
    },
    commit({ lot, seal }, context) {
      const company = sender(context);
      const auction = load(context, lot, "bidding");
      if (auction.bids.some((bid) => bid.company === company))
        throw context.refusal("ALREADY_COMMITTED", "each company may bid once");
      auction.bids.push({ company, seal, amount: null });
      return save(context, lot, auction, "committed");
    },
    reveal({ lot, amount, salt }, context) {
      const company = sender(context);
      const auction = load(context, lot, "revealing");
      const bid = auction.bids.find((other) => other.company === company);
      if (bid?.seal !== sealOf({ lot, company, amount }, salt))
        throw context.refusal("WRONG_SEAL", "this is not the bid that you committed");
      bid.amount = amount;
      return save(context, lot, auction, "revealed");
    },
    advance({ lot }, context) {
      if (context.timer === undefined) throw context.refusal("TIMER_ONLY", "only the timer ends a phase");
      const auction = load(context, lot);
      if (auction.phase === "bidding") return startPhase(context, lot, { ...auction, phase: "revealing" });
      for (const { company, amount } of auction.bids)
        if (amount !== null && amount > (auction.winner?.amount ?? 0)) auction.winner = { company, amount };
      return save(context, lot, { ...auction, phase: "closed" }, "closed");
    },
  },
  question,
  questions: {
    standing({ lot }, { store, refusal }): Standing {
      const auction = lots.get(store, lot);
      if (auction === undefined) throw refusal("NO_SUCH_LOT", `there is no lot ${lot}`);
      return { phase: auction.phase, winner: auction.winner };
    },
  },
});
