/** The demo's view that hands a payment file to the banks, and shows the result of each row. */
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import {
  DROPPED_BYTES_MAX,
  TOO_LARGE,
  type DroppedFile,
  type FileOffer,
  type FileResults,
} from "../src/demo/file-api.ts";
import { DropZone } from "./drop-zone.tsx";
import { Offer } from "./file-offer.tsx";
import { FileRows } from "./file-rows.tsx";
import { get, post, Refused } from "./gateway.ts";
import { Card, Problem } from "./parts.tsx";
import { save } from "./save.ts";

type Step =
  | { readonly is: "waiting"; readonly file: DroppedFile }
  | { readonly is: "offered"; readonly offer: FileOffer; readonly file: DroppedFile }
  | { readonly is: "done"; readonly results: FileResults; readonly file: DroppedFile }
  | { readonly is: "stopped"; readonly error: unknown; readonly file?: DroppedFile };

const SAMPLE_NAME = "bills.xml";
const sample = async (): Promise<string> => (await get<{ readonly sample: string }>("demo/file")).sample;

function Results({ bank, run, rows, again }: FileResults & { readonly again: () => void }): JSX.Element {
  const counts = ["paid", "replayed", "refused"].map(
    (kind) => `${rows.filter(({ status }) => status === kind).length} ${kind}`,
  );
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

interface StoppedProps {
  readonly error: unknown;
  readonly file?: DroppedFile;
  readonly send: (file: DroppedFile) => unknown;
}

/** Explains why a file has no results, and offers the way on. */
function Stopped({ error, file, send }: StoppedProps): JSX.Element {
  if (file === undefined) return <Problem error={error} />;
  if (!(error instanceof Refused) || error.status === 0 || error.status >= 500)
    return (
      <p class="incomplete">
        No answer came, so the orders may have been paid, or may still be. It is safe to{" "}
        <button type="button" class="small" onClick={() => send(file)}>
          send the file again
        </button>
      </p>
    );
  if (error.code === "RUN_REPEATED")
    return (
      <p class="incomplete">
        This new run equals a recent one, so it may be a second export of the same orders. Nothing was paid.{" "}
        <button type="button" class="small" onClick={() => send({ ...file, repeat: true })}>
          They are due once more
        </button>
      </p>
    );
  if (error.code !== "RUN_MISSING") return <Problem error={error} />;
  return (
    <form
      class="form"
      onSubmit={(event) => {
        event.preventDefault();
        const batchId = new FormData(event.currentTarget).get("run");
        if (typeof batchId === "string") send({ ...file, batchId: batchId.trim() });
      }}
    >
      <p>This file does not name its run. Use the same name whenever you send this file or a correction of it.</p>
      <label>
        <span>Name of the run, such as rent-january</span>
        <input name="run" autocomplete="off" required />
      </label>
      <button type="submit" class="primary">
        Pay this run
      </button>
    </form>
  );
}

export function PaymentFile(): JSX.Element {
  const [step, setStep] = useState<Step | undefined>(undefined);
  const answerBox = useRef<HTMLDivElement>(null);
  // On a phone the rows begin below the screen, and the button that had the focus is gone.
  useEffect(() => {
    if (step?.is !== "offered" && step?.is !== "done") return;
    answerBox.current?.focus({ preventScroll: true });
    answerBox.current?.scrollIntoView();
  }, [step]);
  const stop = (error: unknown): void => setStep({ is: "stopped", error });
  const send = async (file: DroppedFile): Promise<void> => {
    setStep({ is: "waiting", file });
    try {
      const answer = await post<FileResults | FileOffer>("demo/file", file);
      setStep("offered" in answer ? { is: "offered", offer: answer, file } : { is: "done", results: answer, file });
    } catch (error) {
      setStep({ is: "stopped", error, file });
    }
  };
  const take = async ([file, ...more]: readonly File[]): Promise<void> => {
    if (file === undefined || step?.is === "waiting") return;
    if (more.length > 0) return stop("Drop one file at a time. None of these was sent.");
    if (file.size > DROPPED_BYTES_MAX) return stop(TOO_LARGE);
    await send({ name: file.name, content: new Uint8Array(await file.arrayBuffer()).toBase64(), standIns: "offer" });
  };
  const paySample = async (): Promise<void> => take([new File([await sample()], SAMPLE_NAME)]);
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
          <button type="button" class="primary" onClick={() => void paySample().catch(stop)}>
            Pay the sample file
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
          {step?.is === "stopped" && <Stopped {...step} send={send} />}
        </div>
      </Card>
      <div ref={answerBox} class="answer" tabIndex={-1}>
        {step?.is === "offered" && <Offer {...step.offer} file={step.file} send={send} />}
        {step?.is === "done" && <Results {...step.results} again={() => void send(step.file)} />}
      </div>
    </>
  );
}
