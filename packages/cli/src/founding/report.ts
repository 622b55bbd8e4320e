/** Reports the outcome of `init`, in the same way for every program. */
import { clientsChoiceOf } from "@narses/core";
import type { CreatedCluster } from "@narses/host";
import type { CommandContext } from "../context.ts";
import type { Product } from "../product.ts";

/**
 * Prints the result of `init`. `own` is the program's own result.
 * Its text is replaced if the cluster was assembled from member files, because the next steps then differ.
 * @example
 * const made = await createCluster(directory, await readInitOptions(flags));
 * await reportInit(context, product, made, { value: { directory }, text: `${directory} is ready` });
 */
export async function reportInit(
  { output }: CommandContext,
  product: Pick<Product, "name">,
  { cluster, clusterPath, homes, created }: CreatedCluster,
  own: { readonly value: object; readonly text: string },
): Promise<undefined> {
  const [{ fingerprintOf }, { accessOf, joiningSteps, toleranceOf }] = await Promise.all([
    import("@narses/host"),
    import("./text.ts"),
  ]);
  output.note(accessOf(cluster));
  const fingerprint = fingerprintOf(cluster);
  const assembled = [
    `${clusterPath}${created ? " is written, and holds no secret." : " already exists with the same options; nothing was changed."}`,
    toleranceOf(cluster),
    ...joiningSteps(product, clusterPath, fingerprint),
  ];
  output.result(
    { ...own.value, fingerprint, clients: clientsChoiceOf(cluster) },
    homes.length === 0 ? assembled.join("\n") : own.text,
  );
  return undefined;
}
