/**
 * Decodes the operations and results of a block in the ledger's terms. The code is pure and also runs in browsers,
 * where the page uses it to read verified blocks.
 */
import { toHex, type Block, type BlockOperation, type DecodedBlock, type Operation } from "narses/client";
import { decodePayload, decodeResult, type OperationResult } from "narses/protocol";
import { describeOperation, type LedgerOperation } from "../state-machine/operations.ts";
import type { LegsPosted } from "../state-machine/legs.ts";
import type { ReservationPosted } from "../state-machine/reservations.ts";
import type { Posted } from "../state-machine/transfers.ts";
import type { BlockSummary, Movement } from "./api.ts";

export interface OperationView {
  readonly position: number;
  /** The signer's public key in hex. */
  readonly signer: string;
  readonly kind: Operation["kind"];
  readonly operation: unknown;
  /** A description for people. */
  readonly text: string;
  readonly result: OperationResult | undefined;
}

const shorten = (text: string): string => (text.length > 160 ? `${text.slice(0, 160)}…` : text);

/**
 * Describes an operation. A client can have any payload ordered, so a payload that is not a ledger operation is shown
 * as JSON.
 */
function wordsFor(kind: Operation["kind"], operation: unknown): string {
  const plain = shorten(
    JSON.stringify(operation, (_, value: unknown) => (typeof value === "bigint" ? String(value) : value)) ?? "nothing",
  );
  if (kind !== "apply") return `${kind === "query" ? "query" : "reconfiguration"} ${plain}`;
  try {
    return describeOperation(operation as LedgerOperation) ?? `unknown operation ${plain}`;
  } catch {
    return `unknown operation ${plain}`;
  }
}

export function operationsOf(block: Block): readonly OperationView[] {
  let position = 0;
  return (block.batch?.bundles ?? []).flatMap((bundle, i) => {
    const signer = toHex(bundle.publicKey);
    return bundle.operations.map(({ kind, payload }, j): OperationView => {
      const decoded = decodePayload(payload);
      const operation = decoded.ok ? decoded.value : undefined;
      const bytes = block.results[i]?.[j];
      const result = bytes === undefined ? undefined : decodeResult(bytes);
      return {
        position: position++,
        signer,
        kind,
        operation,
        text: wordsFor(kind, operation),
        result: result?.ok === true ? result.value : undefined,
      };
    });
  });
}

const ISSUANCE = "issuance.";

const textsOf = ({ reference, memo }: Pick<Movement, "reference" | "memo">): Pick<Movement, "reference" | "memo"> => ({
  ...(reference !== undefined && { reference }),
  ...(memo !== undefined && { memo }),
});

/** Returns the movements of an applied operation. An opening with several assets or a transfer with legs has several. */
function movementsOf(
  op: LedgerOperation,
  result: unknown,
  at: Pick<Movement, "seq" | "position" | "timestampMs">,
): readonly Movement[] {
  switch (op.type) {
    case "transfer":
    case "issue":
    case "redeem": {
      const { asset, amount, idempotencyKey } = op;
      const from = op.type === "issue" ? ISSUANCE + asset : op.from;
      const to = op.type === "redeem" ? ISSUANCE + asset : op.to;
      return [
        {
          ...at,
          kind: op.type,
          from,
          to,
          asset,
          amount,
          idempotencyKey,
          ...textsOf(op),
          balance: (result as Posted).balance,
        },
      ];
    }
    case "transfer.legs": {
      const { balances } = result as LegsPosted;
      return op.legs.map(({ from, to, asset, amount }, i) => ({
        ...at,
        kind: "transfer",
        from,
        to,
        asset,
        amount,
        idempotencyKey: op.idempotencyKey,
        ...textsOf(op),
        balance: balances[i],
      }));
    }
    case "transfer.post": {
      const { from, to, asset, amount, reference, balance } = result as ReservationPosted;
      return [{ ...at, kind: "transfer", from, to, asset, amount, ...textsOf({ reference }), balance }];
    }
    case "account.create":
      return (op.opening ?? []).map(({ asset, amount }) => ({
        ...at,
        kind: "opening",
        from: ISSUANCE + asset,
        to: op.id,
        asset,
        amount,
      }));
    default:
      return [];
  }
}

/** What one operation did. */
export interface Effect {
  readonly at: Pick<Movement, "seq" | "position">;
  readonly movements: readonly Movement[];
  readonly opened: { readonly id: string; readonly name?: string | undefined } | undefined;
}

/** Leaves out refusals, replays and repeated results. A block repeats a result if the primary orders a bundle twice. */
function effectsOf({ seq, time: timestampMs, operations }: DecodedBlock): readonly Effect[] {
  const effects = new Map<string, Effect>();
  for (const [position, { kind, client, operation, result }] of operations.entries()) {
    if (kind !== "apply" || result.status !== "ok") continue;
    const posted = result.value as Partial<ReservationPosted> | null;
    if (posted?.replayed !== false || (posted.seq ?? seq) !== seq) continue;
    // After a restore, a repeated result of the earlier chain may name this block's number, but not its time.
    if ((posted.time ?? timestampMs) !== timestampMs) continue;
    const op = operation as LedgerOperation; // The ledger applied it, so it is valid.
    const movements = movementsOf(op, posted, { seq, position, timestampMs });
    const opened = op.type === "account.create" ? op : undefined;
    if (opened === undefined && movements.length === 0) continue;
    const identity = JSON.stringify([client, movements[0]?.idempotencyKey, posted.reservation, opened?.id]);
    if (!effects.has(identity)) effects.set(identity, { at: { seq, position }, movements, opened });
  }
  return [...effects.values()];
}

export function contentsOf(block: DecodedBlock): {
  readonly summary: BlockSummary;
  readonly effects: readonly Effect[];
} {
  const { seq, hash, time: timestampMs, operations } = block;
  const effects = effectsOf(block);
  const count = (holds: (operation: BlockOperation) => boolean): number => operations.filter(holds).length;
  return {
    summary: {
      seq,
      hash,
      timestampMs,
      operations: operations.length,
      payments: effects.filter(({ opened }) => opened === undefined).length,
      questions: count(({ kind }) => kind === "query"),
      refused: count(({ result }) => result.status !== "ok"),
    },
    effects,
  };
}
