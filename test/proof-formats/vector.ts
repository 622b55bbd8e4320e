/** The test vectors of the manual's "Proof formats", as the tests hold them in memory. */

/** `cluster` is the text of a cluster file. */
export type Input =
  | {
      readonly form: "signature";
      readonly publicKey: Uint8Array;
      readonly message: Uint8Array;
      readonly signature: Uint8Array;
    }
  | { readonly form: "value"; readonly bytes: Uint8Array }
  | { readonly form: "cluster"; readonly cluster: string; readonly linkFiles?: readonly string[] }
  | {
      readonly form: "receipt" | "receipt-file" | "state" | "state-file" | "range";
      readonly cluster: string;
      readonly bytes: Uint8Array;
    }
  | {
      readonly form: "chain";
      readonly cluster: string;
      readonly blocks: readonly Uint8Array[];
      readonly parent?: string;
    }
  | {
      readonly form: "archive";
      readonly cluster: string;
      readonly files: Readonly<Record<string, Uint8Array>>;
      readonly receiptFile?: Uint8Array;
    };

export interface Vector {
  readonly name: string;
  readonly input: Input;
  readonly valid: boolean;
  readonly proves?: unknown;
  /** The label of the check that refuses the input. */
  readonly refusedBy?: string;
  /** Says why the input would be refused without that check too. */
  readonly redundant?: string;
}
