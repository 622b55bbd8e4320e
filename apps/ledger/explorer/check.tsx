/** The view that verifies receipt files in the browser and shows each check. */
import { useState } from "preact/hooks";
import type { JSX } from "preact";
import type { ClusterConfig } from "narses/client";
import { FILE_BYTES_MAX, readDropped, type ReceiptLine } from "../verify-page/documents.ts";
import { judge, type Verdict } from "../verify-page/verdict.ts";
import { DropZone } from "./drop-zone.tsx";
import { Card, Checks, Mark } from "./parts.tsx";
import { proveReceipt, type Check } from "./proofs.ts";
import { trusted } from "./trust.ts";

interface Judged extends Verdict {
  readonly checks: readonly Check[];
}

const SHOWN_MAX = 100;

/** Verifies one line of a file. The payments of a bundle share their checks, and a state proof gets only a verdict. */
const judgedLine = (line: ReceiptLine, cluster: ClusterConfig): readonly Judged[] =>
  judge(line, cluster).map((verdict) => ({
    ...verdict,
    checks: line.about === "operation" ? proveReceipt(line.bytes, cluster).checks : [],
  }));

async function judgeFile(file: File, cluster: ClusterConfig): Promise<readonly Judged[]> {
  const refuse = (reason: string): readonly Judged[] => [
    { valid: false, title: "file", from: file.name, rows: [{ name: "reason", value: reason }], checks: [] },
  ];
  if (file.size > FILE_BYTES_MAX)
    return refuse(`it has ${file.size} bytes, more than the limit of ${FILE_BYTES_MAX}; split it by lines`);
  const dropped = readDropped(file.name, await file.text());
  switch (dropped.kind) {
    case "receipts":
      return [
        ...dropped.lines.slice(0, SHOWN_MAX).flatMap((line) => judgedLine(line, cluster)),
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
    setVerdicts((former) => [...judged.flat(), ...former].slice(0, SHOWN_MAX));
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
      {verdicts.map(({ valid, title, from, rows, checks }, i) => (
        <Card
          key={`${from} ${i}`}
          title={
            <>
              <Mark holds={valid}>{valid ? "valid" : "NOT VALID"}</Mark> <bdi>{title}</bdi>
            </>
          }
          aside={<span class="soft">{from}</span>}
        >
          <Checks checks={checks} />
          <dl class="facts">
            {rows.map(({ name, value, hex }) => [
              <dt key={name}>{name}</dt>,
              <dd key={`${name} value`}>{hex === true ? <code>{value}</code> : <bdi>{value}</bdi>}</dd>,
            ])}
          </dl>
        </Card>
      ))}
    </>
  );
}
