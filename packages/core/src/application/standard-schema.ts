/**
 * The subset of Standard Schema 1 (standardschema.dev) that Narses uses. Zod, Valibot, ArkType and others expose it
 * under the key "~standard".
 */

export interface StandardIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

export type StandardResult<Output> =
  { readonly value: Output; readonly issues?: undefined } | { readonly issues: readonly StandardIssue[] };

/** A schema from any Standard Schema library, such as Zod. It validates an `Input` and produces an `Output`. */
export interface StandardSchema<Input = unknown, Output = Input> {
  readonly "~standard": {
    readonly version: 1;
    readonly vendor: string;
    /** The standard allows this to return a promise, but Narses refuses a schema that does. */
    readonly validate: (value: unknown) => StandardResult<Output> | PromiseLike<StandardResult<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}
