/**
 * Reads and validates the cluster file, the JSON configuration that all replicas and clients must share. An unknown
 * field is an error, except for the parameters that a client may skip.
 */
import {
  checkCluster,
  DEFAULT_PARAMETERS,
  defaultParameters,
  epoch,
  fromHex,
  IF_NEWER,
  NarsesError,
  PARAMETER_DEFAULTS,
  quorums,
  READS_CHOICES,
  replicaId,
  SIGNATURE_SUITE,
  skippableIn,
  withParameters,
  type ClusterConfig,
  type EngineName,
  type Parameters,
  type VerifyingKey,
} from "@narses/core";
import { verifyingKey } from "@narses/crypto";
import { readJsonFile } from "@narses/storage/input-file";
import * as z from "zod";
import { continuedBy, linkFilesBeside, type LinkFile } from "./link-files.ts";

/** A cluster file with its links is read up to this size. No string in Node is longer, so no command writes more. */
export const CLUSTER_FILE_BYTES_MAX: number = 512 << 20;

/** Checks a list only up to its first wrong element. The problems of a million elements would fill the memory. */
export function untilFirstProblem<List extends z.ZodArray>(list: List): z.ZodType<z.output<List>> {
  return z.preprocess((value) => {
    if (!Array.isArray(value)) return value;
    const wrong = value.findIndex((element) => !z.safeParse(list.element, element).success);
    return wrong === -1 ? value : value.slice(0, wrong + 1);
  }, list);
}

const addressList = untilFirstProblem(z.array(z.string().min(1)));
const keyList = untilFirstProblem(z.array(z.string()));
export const linkList: z.ZodType<string[]> = untilFirstProblem(z.array(z.base64()));
const replicaSchema = z.strictObject({
  id: z.int().min(0).max(255),
  publicKey: z.string(),
  networkKey: z.string(),
  addresses: addressList,
});

const parameterNames = Object.keys(PARAMETER_DEFAULTS) as (keyof Parameters)[];
const parameters = z.strictObject(
  Object.fromEntries(
    parameterNames.map((name) => [
      name,
      (typeof PARAMETER_DEFAULTS[name] === "boolean" ? z.boolean() : z.number()).optional(),
    ]),
  ),
);

const schema = z.strictObject({
  version: z.literal(1),
  name: z.string().min(1).max(200),
  // The default engine is represented by omitting the field. See `EngineName`.
  engine: z
    .enum(["pbft", "raft", "paxos"])
    .default("pbft")
    .transform((engine) => (engine === "pbft" ? undefined : engine)),
  epoch: z.int().min(0).max(0xffff_ffff).default(0),
  f: z.int().min(0),
  signatureSuite: z.literal(SIGNATURE_SUITE).default(SIGNATURE_SUITE),
  replicas: untilFirstProblem(z.array(replicaSchema).min(1)),
  clients: z.enum(["open", "listed"]).default("open"),
  clientKeys: keyList.default([]),
  reads: z.enum(READS_CHOICES).default("open"),
  admins: z.strictObject({ threshold: z.int(), keys: keyList }).optional(),
  appVersion: z.int().optional(),
  appHash: z.string().optional(),
  parameters: parameters.default({}),
  genesis: z.json().default(null),
  moved: z.record(z.string(), addressList).optional(),
  links: linkList.optional(),
});

const linkFileSchema: z.ZodType<LinkFile> = z.strictObject({
  version: z.literal(1),
  clusterId: z.string(),
  after: z.int().min(0),
  links: linkList,
});

const invalid = (source: string, problem: string, field?: string, cause?: unknown): NarsesError =>
  new NarsesError(
    "CONFIG_INVALID",
    `${source}: ${problem}`,
    { source, ...(field !== undefined && { field }) },
    cause === undefined ? undefined : { cause },
  );

/** Formats the path of a zod issue as a field name, such as `replicas[1].publicKey`. */
function fieldOf(path: readonly PropertyKey[]): string {
  return path.reduce<string>(
    (text, step) =>
      typeof step === "number" ? `${text}[${step}]` : text === "" ? String(step) : `${text}.${String(step)}`,
    "",
  );
}

/** Converts a file's first schema violation into an error that names the field. */
export function shapeError(source: string, error: z.ZodError): NarsesError {
  const issue = error.issues[0];
  const extra = issue?.code === "unrecognized_keys" ? issue.keys[0] : undefined;
  const field = fieldOf([...(issue?.path ?? []), ...(extra === undefined ? [] : [extra])]);
  const found = extra === undefined ? (issue?.message ?? "is invalid") : "is not a field of this file";
  const problem = extra !== undefined || issue?.code === "invalid_value" ? `${found}; ${IF_NEWER}` : found;
  return invalid(source, field === "" ? problem : `${field}: ${problem}`, field);
}

/** The schema follows `genesis` by recursion, so thousands of levels overflow the stack before any limit applies. */
function parseShape(json: unknown, source: string): ReturnType<typeof schema.safeParse> {
  try {
    return schema.safeParse(json);
  } catch (error) {
    throw error instanceof RangeError ? invalid(source, "genesis: is nested too deeply", "genesis", error) : error;
  }
}

/**
 * Validates the parsed JSON of a cluster file, and fills in the defaults of omitted fields. The cluster id is computed
 * from the result. Use {@link loadCluster} to read a file from disk.
 *
 * @param source The name by which error messages refer to the input.
 * @throws NarsesError CONFIG_INVALID, naming the source and the field, if the shape is wrong, if fields contradict each
 * other (see `checkCluster`), or if the signature suite refuses a key.
 *
 * @example
 * ```ts
 * const response = await fetch("https://example.org/cluster.json");
 * const cluster = parseCluster(await response.json(), response.url);
 * ```
 */
export function parseCluster(json: unknown, source = "cluster file"): ClusterConfig {
  const parsed = parseShape(json, source);
  if (!parsed.success) throw shapeError(source, parsed.error);
  const {
    data: { engine, reads, ...data },
  } = parsed;
  const cluster: ClusterConfig = {
    ...data,
    ...(engine !== undefined && { engine }),
    ...(reads !== "open" && { reads }),
    epoch: epoch(data.epoch),
    replicas: data.replicas.map((replica) => ({ ...replica, id: replicaId(replica.id) })),
    parameters: withParameters(
      defaultsFor(data.replicas.length, data.f, engine),
      data.parameters as Partial<Parameters>,
    ),
  };
  try {
    checkCluster(cluster);
  } catch (error) {
    if (!(error instanceof NarsesError)) throw error;
    throw invalid(
      source,
      error.message.replace(/^cluster file: /, ""),
      error.data["field"] as string | undefined,
      error,
    );
  }
  checkKeys(cluster, source);
  return cluster;
}

/** Returns the default parameters. If n and f do not fit, any defaults will do, because `checkCluster` fails next. */
const defaultsFor = (n: number, f: number, engine: EngineName | undefined): Parameters =>
  n >= 1 && f >= 0 && n >= 3 * f + 1 && Number.isSafeInteger(f)
    ? defaultParameters(quorums(n, f), engine)
    : DEFAULT_PARAMETERS;

function checkKeys(cluster: ClusterConfig, source: string): void {
  const check = (field: string, hex: string): void => {
    try {
      verifyingKey(fromHex(hex));
    } catch (error) {
      throw invalid(
        source,
        `${field}: ${error instanceof Error ? error.message : "is no acceptable public key"}`,
        field,
        error,
      );
    }
  };
  cluster.replicas.forEach(({ publicKey, networkKey }, i) => {
    check(`replicas[${i}].publicKey`, publicKey);
    check(`replicas[${i}].networkKey`, networkKey);
  });
  cluster.clientKeys.forEach((key, i) => check(`clientKeys[${i}]`, key));
  cluster.admins?.keys.forEach((key, i) => check(`admins.keys[${i}]`, key));
}

/** Returns the keys that verify the replicas' messages, indexed by replica id. */
export const replicaKeysOf = (cluster: ClusterConfig): readonly VerifyingKey[] =>
  cluster.replicas.map(({ publicKey }) => verifyingKey(fromHex(publicKey)));

/**
 * Reads and parses a JSON file.
 * @throws NarsesError CONFIG_INVALID if the file is missing, unreadable, too large or not JSON.
 */
export async function readJson(path: string, bytesMax: number): Promise<unknown> {
  try {
    return readJsonFile(path, bytesMax, (problem) => invalid(path, `${problem}; correct the file or the path`));
  } catch (error) {
    if (error instanceof NarsesError) throw error;
    const { code, message } = error as NodeJS.ErrnoException;
    const problem =
      code === "ENOENT" ? "there is no such file; create it, or correct the path" : `cannot be read: ${message}`;
    throw invalid(path, problem, undefined, error);
  }
}

/**
 * Reads and validates a cluster file. The result is what clients need to connect and to verify receipts. Unlike
 * {@link parseCluster}, it keeps a later release's parameters that only replicas must understand. It also adds the links
 * from the files `PATH.links.1`, `PATH.links.2` and so on, into which commands put what does not fit.
 *
 * @throws NarsesError CONFIG_INVALID, naming the file and the field.
 *
 * @example
 * ```ts
 * const cluster = await loadCluster("cluster/cluster.json");
 * const client = await connect({ cluster });
 * ```
 */
export async function loadCluster(path: string): Promise<ClusterConfig> {
  const json = (await readJson(path, CLUSTER_FILE_BYTES_MAX)) as { parameters?: object } | null;
  const skipped = skippableIn(json?.parameters);
  for (const name of Object.keys(skipped)) Reflect.deleteProperty(json?.parameters ?? {}, name);
  const parsed = parseCluster(json, path);
  let cluster: ClusterConfig = { ...parsed, parameters: { ...parsed.parameters, ...skipped } };
  for (const linkPath of linkFilesBeside(path)) cluster = continuedBy(cluster, await readLinkFile(linkPath));
  return cluster;
}

async function readLinkFile(path: string): Promise<LinkFile> {
  try {
    const parsed = linkFileSchema.safeParse(await readJson(path, CLUSTER_FILE_BYTES_MAX));
    if (!parsed.success) throw shapeError(path, parsed.error);
    return parsed.data;
  } catch (error) {
    if (!(error instanceof NarsesError)) throw error;
    const advice = "Copy this link file again, or delete it, because the replicas have its links too";
    throw new NarsesError("CONFIG_INVALID", `${error.message}. ${advice}`, { source: path }, { cause: error });
  }
}
