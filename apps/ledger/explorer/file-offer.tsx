/** Shows the rows of a file that the demo's banks cannot pay as it is, and offers to pay them with stand-ins. */
import type { JSX } from "preact";
import { STAND_IN_FUNDS, type DroppedFile, type FileOffer } from "../src/demo/file-api.ts";
import { FileRows } from "./file-rows.tsx";
import { Card, count, grouped } from "./parts.tsx";

/** A correction often has another file name. It would be paid in full if the suggestion came from that name. */
const SUGGESTED_RUN = "run-1";

interface OfferProps extends FileOffer {
  readonly file: DroppedFile;
  readonly send: (file: DroppedFile) => unknown;
}

export function Offer({ offered, needsRun, file, send }: OfferProps): JSX.Element {
  const hasStandIns = offered.some(({ from, to, inFile }) => inFile && (inFile.from !== from || inFile.to !== to));
  const currencies = new Set(offered.flatMap(({ inFile }) => inFile?.asset ?? []));
  currencies.delete("EUR");
  const pay = (form: HTMLFormElement): void => {
    const run = new FormData(form).get("run");
    send({ ...file, standIns: "pay", ...(typeof run === "string" && { batchId: run }) });
  };
  const title = (
    <>
      Check the {count(offered.length, "order")} of <bdi>{file.name}</bdi> before you pay
    </>
  );
  return (
    <Card id="offer" title={title}>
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
      <form
        class="form"
        onSubmit={(event) => {
          event.preventDefault();
          pay(event.currentTarget);
        }}
      >
        {needsRun && (
          <label>
            <span>Name of the run. Keep it for a correction, and change it for other payments.</span>
            <input
              name="run"
              autocomplete="off"
              required
              pattern="[A-Za-z0-9._\-]{1,48}"
              title="Use 1 to 48 characters from A-Z a-z 0-9 . _ -"
              defaultValue={SUGGESTED_RUN}
            />
          </label>
        )}
        <p>
          <button type="submit" class="primary">
            Pay among the demo's banks
          </button>
        </p>
      </form>
      <FileRows rows={offered} />
    </Card>
  );
}
