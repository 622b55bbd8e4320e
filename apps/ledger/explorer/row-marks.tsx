/** The marks in the gateway's lists. A row gets its tick only if a verified block says the same as the row. */
import type { JSX } from "preact";
import type { BlockSummary, Movement } from "../src/gateway/api.ts";
import { contentsOf } from "../src/gateway/contents.ts";
import { plainBlock } from "../src/postings/block.ts";
import { concerns } from "../src/postings/statement.ts";
import { provenBlock } from "./live.ts";
import { Mark, useLoaded } from "./parts.tsx";
import type { ProvenBlock } from "./proofs.ts";

type Contents = ReturnType<typeof contentsOf>;

/** A block is verified only after it has been shown for this long. In a busy cluster, most blocks disappear sooner. */
const LOOK_MS = 400;
const SUMMARY_FIELDS = ["seq", "hash", "timestampMs", "operations", "payments", "questions", "refused"];
const MOVEMENT_FIELDS = ["seq", "timestampMs", "kind", "from", "to", "asset", "amount", "reference", "memo", "balance"];

const areSame = (a: unknown, b: unknown, fields: string[]): boolean =>
  JSON.stringify(a, fields) === JSON.stringify(b, fields);

/** Many rows share a block, which is decoded once. */
const decoded = new WeakMap<ProvenBlock, Contents>();

/** Returns null if the block does not verify. */
async function loadContents(seq: number, abort: AbortSignal): Promise<Contents | null> {
  await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
  abort.throwIfAborted();
  const { value } = await provenBlock(seq);
  if (value === undefined) return null;
  const contents = decoded.get(value) ?? contentsOf(plainBlock(value.block, value.hash));
  decoded.set(value, contents);
  return contents;
}

interface RowProps {
  readonly seq: number;
  readonly isRight: (contents: Contents) => boolean;
}

function verdictOf(contents: Contents | null, isRight: RowProps["isRight"]): readonly [boolean | undefined, string] {
  if (contents === null) return [false, "its block does not verify"];
  if (!isRight(contents)) return [false, "the verified block says something else: do not rely on this row"];
  if (contents.summary.operations === 0)
    return [undefined, "not verified: no receipt proves the hash of an empty block"];
  return [true, "verified in this browser: the signed block says the same"];
}

function RowMark({ seq, isRight }: RowProps): JSX.Element {
  const loaded = useLoaded((abort) => loadContents(seq, abort), [seq]);
  const [holds, title] = loaded.state === "here" ? verdictOf(loaded.value, isRight) : [undefined, "not verified yet"];
  return (
    <span title={title} role="img" aria-label={title}>
      <Mark holds={holds} />
    </span>
  );
}

export const BlockMark = ({ of }: { readonly of: BlockSummary }): JSX.Element => (
  <RowMark seq={of.seq} isRight={({ summary }) => areSame(summary, of, SUMMARY_FIELDS)} />
);

interface PaymentProps extends Pick<Movement, "seq" | "position"> {
  /** The whole list, latest first. */
  readonly listed: readonly Movement[];
  /** The account whose statement the list is. */
  readonly account?: string;
}

/** Compares all rows of one operation together, so that a repeated row or a missing leg gets no tick. */
export function PaymentMark({ seq, position, listed, account }: PaymentProps): JSX.Element {
  const isRight = ({ effects }: Contents): boolean => {
    const rows = listed.filter((row) => row.seq === seq && row.position === position).reverse();
    const legs = effects.find(({ at }) => at.position === position)?.movements ?? [];
    return areSame(
      rows,
      legs.filter((leg) => account === undefined || concerns(account, leg)),
      MOVEMENT_FIELDS,
    );
  };
  return <RowMark seq={seq} isRight={isRight} />;
}
