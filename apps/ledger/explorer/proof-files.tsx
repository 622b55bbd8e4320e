/** Saves the two files with which anybody can verify a payment offline. */
import type { JSX } from "preact";
import { save } from "./save.ts";
import { trusted } from "./trust.ts";

/** A browser may add .json to the name of a receipt that is declared as JSON. */
const saveJson = (name: string, value: unknown): void =>
  save(name, `${JSON.stringify(value)}\n`, "application/octet-stream");

export const SaveClusterFile = (): JSX.Element => (
  <button type="button" class="small" onClick={() => saveJson("cluster.json", trusted.value?.cluster)}>
    Save the cluster file
  </button>
);

interface ProofFilesProps {
  readonly name: string;
  readonly seq: number | undefined;
  /** The verified receipt, as base64. */
  readonly receipt: string;
}

export function ProofFiles({ name, seq, receipt }: ProofFilesProps): JSX.Element {
  const file = { type: "narses-receipt", version: 1, cluster: trusted.value?.cluster.name, block: seq, receipt };
  return (
    <p class="buttons">
      <button type="button" class="small" onClick={() => saveJson(`${name}.receipt`, file)}>
        Save the receipt
      </button>
      <SaveClusterFile />
    </p>
  );
}
