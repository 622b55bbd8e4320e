/** The demo's view that hands a payment file to the banks. It shows each row before and after the payment. */
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import {
  DROPPED_BYTES_MAX,
  TOO_LARGE,
  type DroppedFile,
  type FilePreview,
  type FileResults,
} from "../src/demo/file-api.ts";
import { DropZone } from "./drop-zone.tsx";
import { EncodingChoice, Preview } from "./file-preview.tsx";
import { FileRows } from "./file-rows.tsx";
import { get, post, Refused } from "./gateway.ts";
import { Card, Problem } from "./parts.tsx";
import { save } from "./save.ts";

type Step =
  | { readonly is: "waiting"; readonly file: DroppedFile }
  | { readonly is: "shown"; readonly rows: FilePreview; readonly file: DroppedFile }
  | { readonly is: "done"; readonly results: FileResults; readonly file: DroppedFile }
  | { readonly is: "stopped"; readonly error: unknown; readonly file?: DroppedFile; readonly wasPaying?: true };

const SAMPLE_NAME = "bills.xml";
const sample = async (): Promise<string> => (await get<{ readonly sample: string }>("demo/file")).sample;

function Results({ bank, run, rows, again }: FileResults & { readonly again: () => void }): JSX.Element {
  const counts = ["paid", "replayed", "refused"].map(
    (kind) => `${rows.filter(({ status }) => status === kind).length} ${kind}`,
  );
  const notDue = rows.filter(({ status }) => status === "unpaid").length;
  if (notDue > 0) counts.push(`${notDue} not due`);
  return (
    <Card id="results" title={`Run ${run}: ${counts.join(", ")}`}>
      <p class="soft">
        {bank} signed these orders, and the demo reports the results. Open a block to verify a payment.
      </p>
      <p>
        <button type="button" onClick={again}>
          Send the same file again
        </button>
      </p>
      <FileRows rows={rows} />
    </Card>
  );
}

interface StoppedProps extends Omit<Extract<Step, { is: "stopped" }>, "is"> {
  readonly preview: (file: DroppedFile) => unknown;
  readonly pay: (file: DroppedFile) => unknown;
}

/** Explains why a file has no preview or no results, and offers the way on. */
function Stopped({ error, file, wasPaying, preview, pay }: StoppedProps): JSX.Element {
  if (file === undefined) return <Problem error={error} />;
  if (wasPaying === true && !(error instanceof Refused && error.isDefinite))
    return (
      <p class="incomplete">
        No answer came, so the orders may have been paid, or may still be. It is safe to{" "}
        <button type="button" class="small" onClick={() => pay(file)}>
          send the file again
        </button>
      </p>
    );
  const needsEncoding = error instanceof Refused && error.code === "ENCODING_NEEDED";
  return (
    <>
      {needsEncoding ? (
        <p class="incomplete">
          <bdi>{file.name}</bdi> is not valid {file.encoding ?? "UTF-8"}. Choose the encoding in which it was saved.
        </p>
      ) : (
        <Problem error={error} />
      )}
      {(needsEncoding || file.encoding !== undefined) && <EncodingChoice file={file} preview={preview} />}
    </>
  );
}

export function PaymentFile(): JSX.Element {
  const [step, setStep] = useState<Step | undefined>(undefined);
  const answerBox = useRef<HTMLDivElement>(null);
  // On a phone the rows begin below the screen, and the button that had the focus is gone.
  useEffect(() => {
    if (step?.is !== "shown" && step?.is !== "done") return;
    answerBox.current?.focus({ preventScroll: true });
    answerBox.current?.scrollIntoView();
  }, [step]);
  const stop = (error: unknown): void => setStep({ is: "stopped", error });
  const preview = async (file: DroppedFile): Promise<void> => {
    setStep({ is: "waiting", file });
    try {
      setStep({ is: "shown", rows: await post<FilePreview>("demo/file/preview", file), file });
    } catch (error) {
      setStep({ is: "stopped", error, file });
    }
  };
  const pay = async (file: DroppedFile): Promise<void> => {
    setStep({ is: "waiting", file });
    try {
      setStep({ is: "done", results: await post<FileResults>("demo/file/pay", file), file });
    } catch (error) {
      setStep({ is: "stopped", error, file, wasPaying: true });
    }
  };
  const take = async ([file, ...more]: readonly File[]): Promise<void> => {
    if (file === undefined || step?.is === "waiting") return;
    if (more.length > 0) return stop("Drop one file at a time. None of these was sent.");
    if (file.size > DROPPED_BYTES_MAX) return stop(TOO_LARGE);
    await preview({ name: file.name, content: new Uint8Array(await file.arrayBuffer()).toBase64() });
  };
  const trySample = async (): Promise<void> => take([new File([await sample()], SAMPLE_NAME)]);
  const saveSample = async (): Promise<void> => save(SAMPLE_NAME, await sample(), "application/xml");
  return (
    <>
      <Card title="Pay a file">
        <p>
          The ledger knows each order by its paying account, its run and its id, and pays it once. Send a file twice, or
          change an amount in it, and see what happens.
        </p>
        <DropZone id="payment-file" onFiles={(files) => take(files).catch(stop)}>
          <b>Drop a SEPA (pain.001), CSV or JSON file here, or choose one</b>
          <span class="soft">
            It may be your own, with any accounts. A table needs the columns id, from, to, amount and asset.
          </span>
        </DropZone>
        <p class="buttons">
          <button type="button" class="primary" onClick={() => void trySample().catch(stop)}>
            Try the sample file
          </button>
          <button type="button" onClick={() => void saveSample().catch(stop)}>
            Save the sample to edit it
          </button>
        </p>
        <div aria-live="polite">
          {step?.is === "waiting" && (
            <p>
              <bdi>{step.file.name}</bdi> waits for the replicas. No other file is taken until they answer.
            </p>
          )}
          {step?.is === "stopped" && <Stopped {...step} preview={preview} pay={pay} />}
        </div>
      </Card>
      <div ref={answerBox} class="answer" tabIndex={-1}>
        {step?.is === "shown" && <Preview {...step.rows} file={step.file} preview={preview} pay={pay} />}
        {step?.is === "done" && <Results {...step.results} again={() => void preview(step.file)} />}
      </div>
    </>
  );
}
