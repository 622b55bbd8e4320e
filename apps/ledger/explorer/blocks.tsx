/** The list of blocks, and the view of one block whose operations and results are read from its verified bytes. */
import type { JSX } from "preact";
import { toHex, type BlockOperation } from "narses/client";
import type { BlockPage, BlockSummary } from "../src/gateway/api.ts";
import { describePayload } from "../src/gateway/contents.ts";
import { plainBlock } from "../src/postings/block.ts";
import { piecesOf } from "./account-mentions.ts";
import { get } from "./gateway.ts";
import { HistoryNote, historyState } from "./history-note.tsx";
import { blocks, provenBlock, view } from "./live.ts";
import {
  AccountLink,
  BlockLink,
  Card,
  count,
  Hash,
  Mark,
  Problem,
  Proven,
  short,
  Texts,
  useLoaded,
  whenOf,
} from "./parts.tsx";
import { BlockMark } from "./row-marks.tsx";

const PAGE = 50;
const OPERATIONS_SHOWN_MAX = 100;

function wordsFor({ payments, questions, refused, operations }: BlockSummary): string {
  const rest = operations - payments - questions;
  const parts = [
    payments > 0 && count(payments, "payment"),
    questions > 0 && count(questions, "question"),
    rest > 0 && count(rest, "other operation"),
    refused > 0 && `${refused} refused`,
  ];
  return parts.filter((part) => part !== false).join(", ") || "empty";
}

export const BlockTable = ({ blocks: shown }: { readonly blocks: readonly BlockSummary[] }): JSX.Element => (
  <table class="blocks">
    <thead>
      <tr>
        <th>block</th>
        <th>time</th>
        <th class="wide">content</th>
        <th class="extra">hash</th>
        <th>
          <span class="hidden">verified</span>
        </th>
      </tr>
    </thead>
    <tbody>
      {shown.map((block) => (
        <tr key={block.seq} data-block={block.seq}>
          <td>
            <BlockLink seq={block.seq} />
          </td>
          <td>{whenOf(block.timestampMs)}</td>
          <td>{wordsFor(block)}</td>
          <td class="extra">
            <Hash of={block.hash} />
          </td>
          <td>
            <BlockMark of={block} />
          </td>
        </tr>
      ))}
    </tbody>
  </table>
);

export function Blocks({ before }: { readonly before: number | undefined }): JSX.Element {
  const newest = before === undefined ? blocks.value[0]?.seq : undefined;
  const page = useLoaded(
    (abort) => get<BlockPage>(`blocks?limit=${PAGE}${before === undefined ? "" : `&before=${before}`}`, abort),
    [before, newest, historyState.value],
  );
  const oldest = (page.value?.gaps.find(({ first }) => first === 1)?.last ?? 0) + 1;
  const last = page.value?.blocks.at(-1)?.seq;
  return (
    <Card title="Blocks" aside={before !== undefined && <a href="#/blocks">latest</a>}>
      {page.state === "failed" && <Problem error={page.error} />}
      <HistoryNote of={page.value} />
      {page.value !== undefined && <BlockTable blocks={page.value.blocks} />}
      {last !== undefined && last > oldest && (
        <p class="pages">
          <a href={`#/blocks?before=${last}`}>Earlier blocks</a>
        </p>
      )}
    </Card>
  );
}

/** A client can have any payload ordered, so a field may have any type. */
const textOf = (value: unknown): string | undefined => (typeof value === "string" ? value : undefined);

function Operation({ publicKey, result, operation, kind }: BlockOperation): JSX.Element {
  const text = describePayload(kind, operation);
  const { reference, memo } = (operation ?? {}) as { readonly reference?: unknown; readonly memo?: unknown };
  const texts = { reference: textOf(reference), memo: textOf(memo) };
  return (
    <li>
      <Mark holds={result.status === "ok"} />{" "}
      <bdi>
        {piecesOf(text, operation).map((piece, i) =>
          piece.isAccount ? <AccountLink key={i} id={piece.text} /> : piece.text,
        )}
      </bdi>
      {(texts.reference ?? texts.memo) !== undefined && (
        <>
          {" "}
          · <Texts {...texts} />
        </>
      )}
      {result.status !== "ok" && <em class="refusal"> refused: {result.message}</em>}
      <span class="soft">
        {" "}
        {kind === "query" ? "asked" : "signed"} by {short(publicKey)}
      </span>
    </li>
  );
}

export function BlockPage({ seq }: { readonly seq: number }): JSX.Element {
  const proof = useLoaded(() => provenBlock(seq), [seq]);
  const head = view.value?.head ?? 0;
  const nav = (
    <nav aria-label="Neighbours">
      {seq > 0 && <a href={`#/blocks/${seq - 1}`}>← {seq - 1}</a>}{" "}
      {seq < head && <a href={`#/blocks/${seq + 1}`}>{seq + 1} →</a>}
    </nav>
  );
  const proven = proof.state === "here" ? proof.value.value : undefined;
  const operations = proven === undefined ? [] : plainBlock(proven.block, proven.hash).operations;
  return (
    <Card title={`Block ${seq}${seq === 0 ? ", genesis" : ""}`} aside={nav}>
      {proof.state === "loading" && <p class="soft">Fetching and verifying…</p>}
      {proof.state === "failed" && <Problem error={proof.error} />}
      {proof.state === "here" && (
        <Proven checks={proof.value.checks} {...(operations.length === 0 && { label: "partly verified" })} open />
      )}
      {proven !== undefined && (
        <>
          {operations.length === 0 && (
            <p class="incomplete">
              This block has no operation, so no receipt proves its time, its hash or its state root.
            </p>
          )}
          <dl class="facts">
            <dt>time</dt>
            <dd>{seq === 0 ? "–" : new Date(proven.block.header.timestampMs).toISOString()}</dd>
            <dt>committed by</dt>
            <dd>
              {proven.signers.length === 0
                ? "–"
                : `replicas ${proven.signers.join(", ")} in view ${proven.block.certificate?.view}`}
            </dd>
            <dt>hash</dt>
            <dd>
              <code>{proven.hash}</code>
            </dd>
            <dt>parent</dt>
            <dd>
              <code>{proven.block.header.parent}</code>
            </dd>
            <dt>state root</dt>
            <dd>
              <code>{proven.block.header.stateRoot}</code>
            </dd>
          </dl>
          <h3>{count(operations.length, "operation")}</h3>
          <ol class="operations">
            {operations.slice(0, OPERATIONS_SHOWN_MAX).map((operation, i) => (
              <Operation key={i} {...operation} />
            ))}
          </ol>
          {operations.length > OPERATIONS_SHOWN_MAX && (
            <p class="soft">and {operations.length - OPERATIONS_SHOWN_MAX} more</p>
          )}
          {proven.block.batch !== undefined && (
            <p class="soft">
              Signed by{" "}
              {count(new Set(proven.block.batch.bundles.map(({ publicKey }) => toHex(publicKey))).size, "client")}.
            </p>
          )}
        </>
      )}
    </Card>
  );
}
