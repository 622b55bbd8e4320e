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

/**
 * Returns the movements of an operation, which are none for a refusal or a replay. There can be several, for an account
 * that opens with several assets or a transfer with legs.
 */
function movementsOf(
  { operation, result, kind }: BlockOperation,
  at: Pick<Movement, "seq" | "position" | "timestampMs">,
): readonly Movement[] {
  if (kind !== "apply" || result.status !== "ok" || (result.value as Partial<Posted> | null)?.replayed !== false)
    return [];
  const op = operation as LedgerOperation; // The ledger applied it, so it is valid.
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
          balance: (result.value as Posted).balance,
        },
      ];
    }
    case "transfer.legs": {
      const { balances } = result.value as LegsPosted;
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
      const { from, to, asset, amount, reference, balance } = result.value as ReservationPosted;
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

export interface Contents {
  readonly summary: BlockSummary;
  readonly movements: readonly Movement[];
  /** The accounts that the block opened. */
  readonly opened: readonly string[];
}

/** `isFirst` returns false for a request that an earlier position has executed. */
export function contentsOf(
  { seq, hash, time: timestampMs, operations }: DecodedBlock,
  isFirst: (request: string) => boolean,
): Contents {
  const movements = operations.flatMap((operation, position) => {
    const moved = movementsOf(operation, { seq, position, timestampMs });
    // A primary can order a bundle twice. The second block repeats its results, but moves nothing.
    return moved.length > 0 && isFirst(`${operation.client} ${operation.session} ${operation.rid}`) ? moved : [];
  });
  const count = (holds: (operation: BlockOperation) => boolean): number => operations.filter(holds).length;
  const opened = operations.flatMap(({ kind, operation, result }) => {
    const { type, id } = (operation ?? {}) as { readonly type?: unknown; readonly id?: unknown };
    return kind === "apply" && result.status === "ok" && type === "account.create" && typeof id === "string"
      ? [id]
      : [];
  });
  return {
    summary: {
      seq,
      hash,
      timestampMs,
      operations: operations.length,
      payments: new Set(movements.flatMap(({ kind, position }) => (kind === "opening" ? [] : [position]))).size,
      questions: count(({ kind }) => kind === "query"),
      refused: count(({ result }) => result.status !== "ok"),
    },
    movements,
    opened,
  };
}
