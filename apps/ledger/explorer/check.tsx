/** The view that verifies receipt files in the browser and shows each check. */
import { useState } from "preact/hooks";
import type { JSX } from "preact";
import type { ClusterConfig } from "narses/client";
import { FILE_BYTES_MAX, readDropped, type ReceiptLine } from "../verify-page/documents.ts";
import { judge } from "../verify-page/verdict.ts";
import { DropZone } from "./drop-zone.tsx";
import { Card } from "./parts.tsx";
import { proveReceipt } from "./proofs.ts";
import { trusted } from "./trust.ts";
import { VerdictCard, type Judged } from "./verdict-card.tsx";

const SHOWN_MAX = 100;

/** Verifies one line of a file. The payments of a bundle share their checks, and a state proof gets only a verdict. */
const judgedLine = (line: ReceiptLine, cluster: ClusterConfig): readonly Judged[] =>
  judge(line, cluster).map((verdict) => ({
    ...verdict,
    checks: line.about === "operation" ? proveReceipt(line.bytes, cluster).checks : [],
  }));

async function judgeFile(file: File, cluster: ClusterConfig): Promise<readonly Judged[]> {
  const refuse = (reason: string): readonly Judged[] => [
    { is: "invalid", title: "file", from: file.name, rows: [{ name: "reason", value: reason }], checks: [] },
  ];
  if (file.size > FILE_BYTES_MAX)
    return refuse(`it has ${file.size} bytes, more than the limit of ${FILE_BYTES_MAX}; split it by lines`);
  const dropped = readDropped(file.name, await file.text());
  switch (dropped.kind) {
    case "receipts":
      return [
        ...dropped.lines.slice(0, SHOWN_MAX).flatMap((line) => judgedLine(line, cluster)),
        ...(dropped.lines.length > SHOWN_MAX
          ? refuse(`only its first ${SHOWN_MAX} lines were checked; use narses-ledger verify receipt for all of them`)
          : []),
        ...(dropped.problem === undefined ? [] : refuse(dropped.problem)),
      ];
    case "cluster":
    case "links":
      return refuse("this is a cluster file; receipts are verified against the cluster of this page");
    case "unknown":
      return refuse(dropped.problem);
  }
}

export function Check(): JSX.Element {
  const [verdicts, setVerdicts] = useState<readonly Judged[]>([]);
  const take = async (files: readonly File[]): Promise<void> => {
    const { cluster } = trusted.value ?? {};
    if (cluster === undefined) return;
    const judged = await Promise.all(files.map((file) => judgeFile(file, cluster)));
    // A refusal comes before the valid receipts, which could otherwise push it off the page.
    const { good = [], bad = [] } = Object.groupBy(judged.flat(), ({ is }) =>
      is === "refused" || is === "invalid" ? "bad" : "good",
    );
    setVerdicts((former) => [...bad, ...good, ...former].slice(0, SHOWN_MAX));
  };
  return (
    <>
      <Card title="Verify a receipt">
        <DropZone id="receipts" multiple onFiles={take}>
          <b>Drop receipts here, or choose them</b>
          <span class="soft">
            They are checked in this browser, against the keys in the cluster file, and sent nowhere.
          </span>
        </DropZone>
      </Card>
      {verdicts.map((verdict, i) => (
        <VerdictCard key={`${verdict.from} ${i}`} {...verdict} />
      ))}
    </>
  );
}
