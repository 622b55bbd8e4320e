/** Describes the ways in which the replicas of a benchmark can differ, so that one run compares them. */
import { execFile } from "node:child_process";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { NarsesError } from "@narses/core";

export const ROOT: string = fileURLToPath(new URL("../../..", import.meta.url));
export const THIS = "this checkout";
export const BASELINE = "the baseline";

export interface Variant {
  /** Another checkout, whose programs run instead of this one's. */
  readonly checkout?: string | undefined;
  readonly env?: Readonly<Record<string, string>>;
  /** These replace the defaults that the checkout's `init` writes. */
  readonly parameters?: Readonly<Record<string, string | number | boolean>>;
  readonly cacheMib?: number | undefined;
}

export interface VariantFlags {
  readonly baseline?: string | undefined;
  readonly variant?: readonly string[] | undefined;
}

/** Reads settings such as "stateBits=20,cacheMib=256,checkout=../other". A name in capitals is an environment variable. */
function parseVariant(text: string): Variant {
  const pairs = text.split(",").map((setting) => {
    const at = setting.indexOf("=");
    if (at < 1) throw new RangeError(`--variant needs settings of the form NAME=VALUE, but got "${setting}"`);
    return [setting.slice(0, at), setting.slice(at + 1)] as const;
  });
  const { checkout, cacheMib, ...parameters } = Object.fromEntries(pairs.filter(([name]) => !/^[A-Z]/.test(name)));
  if (cacheMib !== undefined && !/^\d+$/.test(cacheMib))
    throw new RangeError(`--variant needs a whole number for cacheMib, but got "${cacheMib}"`);
  return {
    checkout: checkout === undefined ? undefined : resolve(checkout),
    cacheMib: cacheMib === undefined ? undefined : Number(cacheMib),
    env: Object.fromEntries(pairs.filter(([name]) => /^[A-Z]/.test(name))),
    parameters,
  };
}

/** Returns the variants by name. Ratios are relative to the first. */
export function variantsOf({ baseline, variant = [] }: VariantFlags): ReadonlyMap<string, Variant> {
  const variants = new Map<string, Variant>();
  if (baseline !== undefined) variants.set(BASELINE, { checkout: baseline });
  variants.set(THIS, {});
  for (const text of variant) variants.set(text, parseVariant(text));
  return variants;
}

/** Returns the path of the program "narses", or that of an application such as "etcd". */
export const scriptOf = (product: string, { checkout = ROOT }: Variant = {}): string =>
  join(checkout, product === "narses" ? "packages/narses/bin/narses.js" : `apps/${product}/bin/narses-${product}.js`);

/** Returns the variant's arguments for `init`. */
export const settingsOf = ({ parameters = {} }: Variant): readonly string[] =>
  Object.entries(parameters).flatMap(([name, value]) => ["--set", `${name}=${value}`]);

/** Runs a command to completion. The error of a failed command has its output. */
export async function runCommand(product: string, variant: Variant, args: readonly string[]): Promise<void> {
  const env = { ...process.env, ...variant.env };
  try {
    await promisify(execFile)(process.execPath, [scriptOf(product, variant), ...args], { env });
  } catch (cause) {
    const output = (cause as { readonly stderr?: string }).stderr?.trim() || String(cause);
    throw new NarsesError("CALL_FAILED", `\`${args[0]}\` of ${product} failed: ${output}`, {}, { cause });
  }
}
