/** Shows the rows of a file with what a payment would make of them, and offers to pay them. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { ENCODINGS, STAND_IN_FUNDS, type DroppedFile, type FilePreview } from "../src/demo/file-api.ts";
import { FileRows, summaryOf } from "./file-rows.tsx";
import { Card, count, grouped, Problem } from "./parts.tsx";

interface EncodingProps {
  readonly file: DroppedFile;
  readonly preview: (file: DroppedFile) => unknown;
}

export const EncodingChoice = ({ file, preview }: EncodingProps): JSX.Element => (
  <form
    class="form"
    onSubmit={(event) => {
      event.preventDefault();
      const encoding = new FormData(event.currentTarget).get("encoding");
      if (typeof encoding === "string") preview({ ...file, encoding });
    }}
  >
    <label>
      <span>Encoding of the file. Check the letters in its rows before you pay.</span>
      <select name="encoding" required>
        <option value="">Choose one</option>
        {Object.entries(ENCODINGS).map(([name, script]) => (
          <option key={name} value={name} selected={name === file.encoding}>
            {script} ({name})
          </option>
        ))}
      </select>{" "}
      <button type="submit">Show the rows</button>
    </label>
  </form>
);

interface PreviewProps extends FilePreview, EncodingProps {
  readonly pay: (file: DroppedFile) => unknown;
}

function Remarks({ rows, objection }: FilePreview): JSX.Element {
  const hasStandIns = rows.some(({ from, to, inFile }) => inFile && (inFile.from !== from || inFile.to !== to));
  const currencies = new Set(rows.flatMap(({ inFile }) => inFile?.asset ?? []));
  currencies.delete("EUR");
  return (
    <>
      {objection === undefined && <p class="summary">{summaryOf(rows)}</p>}
      {objection?.code === "RUN_REPEATED" ? (
        <p class="incomplete">This run equals an earlier one, so it may be a second export of the same orders.</p>
      ) : (
        objection !== undefined && <Problem error={objection.message} />
      )}
      {hasStandIns && (
        <p>
          This file names accounts that no bank of the demo keeps. The banks can open a <b>stand-in</b> for each. A
          stand-in that pays gets {grouped(STAND_IN_FUNDS)} EUR of play money, once.
        </p>
      )}
      {currencies.size > 0 && (
        <p class="incomplete">
          The demo has only EUR. It pays the amounts in {[...currencies].join(", ")} as the same figures in EUR.
        </p>
      )}
    </>
  );
}

export function Preview(props: PreviewProps): JSX.Element {
  const { rows, batchId, objection, file, preview, pay } = props;
  const [run, setRun] = useState(batchId);
  const named = { ...file, batchId: run };
  /** Only the run that is shown can be paid, because the rows of another one may fare differently. */
  const next = (): readonly [label: string, act: () => unknown] | undefined => {
    if (run !== batchId) return ["Check this run", () => preview({ ...named, repeat: false })];
    if (objection === undefined) return ["Pay among the demo's banks", () => pay(named)];
    if (objection.code !== "RUN_REPEATED" || file.repeat === true) return undefined;
    return ["They are due once more", () => preview({ ...named, repeat: true })];
  };
  const [label, act] = next() ?? [];
  const title = (
    <>
      Check the {count(rows.length, "order")} of <bdi>{file.name}</bdi> before you pay
    </>
  );
  return (
    <Card id="preview" title={title}>
      <Remarks {...props} />
      {file.encoding !== undefined && <EncodingChoice file={named} preview={preview} />}
      <form
        class="form"
        onSubmit={(event) => {
          event.preventDefault();
          act?.();
        }}
      >
        {run !== undefined && (
          <label>
            <span>Name of the run. Keep it for a correction, and change it for other payments.</span>
            <input
              name="run"
              autocomplete="off"
              required
              pattern="[A-Za-z0-9._\-]{1,48}"
              title="Use 1 to 48 characters from A-Z a-z 0-9 . _ -"
              value={run}
              onInput={({ currentTarget }) => setRun(currentTarget.value)}
            />
          </label>
        )}
        {label !== undefined && (
          <p>
            <button type="submit" class="primary">
              {label}
            </button>
          </p>
        )}
      </form>
      <FileRows rows={rows} />
    </Card>
  );
}
