/**
 * Reads and writes a plan file, which holds the steps of a reconfiguration and the signatures collected so far. The
 * file travels between the signers, and may be reformatted on the way.
 */
import { AdminError, fromHex, REPLICAS_MAX, toHex, type ClusterConfig, type Digest } from "@narses/core";
import { configDigestOf, planProblem, stepTextsOf, termsOf, type ClusterChange } from "@narses/client";
import { writeSynced } from "@narses/storage";
import { parseCluster, trialOf, untilFirstProblem } from "@narses/host";
import { readJsonFile } from "@narses/storage/input-file";
import * as z from "zod";

/** A larger plan, or decision to abandon an operation, is refused. */
export const PLAN_FILE_BYTES_MAX: number = 32 << 20;

export const signatureList: z.ZodType<{ key: string; signature: string }[]> = untilFirstProblem(
  z.array(z.strictObject({ key: z.string().regex(/^[0-9a-f]{64}$/), signature: z.string().regex(/^[0-9a-f]{128}$/) })),
);
const hash = z.string().regex(/^[0-9a-f]{64}$/);
const heading = {
  clusterId: hash,
  /** The signatures cover it. A plan without it never expires. */
  expires: z.iso
    .datetime()
    .refine((text) => Date.parse(text) >= 0, "must not be before 1970")
    .optional(),
  /** The signatures cover it too. */
  failsTimers: z.literal(true).optional(),
};
const step = { next: z.record(z.string(), z.unknown()), signatures: signatureList, trial: signatureList.default([]) };
/** A plan of one ordinary step has no list of steps. */
const single = z.strictObject({ ...heading, ...step }).transform(({ clusterId, expires, failsTimers, ...only }) => ({
  clusterId,
  expires,
  failsTimers,
  steps: [{ ...only, after: undefined }],
}));
const several = z.strictObject({
  ...heading,
  steps: untilFirstProblem(
    z
      .array(z.strictObject({ after: hash, ...step }))
      .min(1)
      .max(REPLICAS_MAX),
  ),
});

/** One step of a plan: the change from one epoch to the next. */
export interface PlanStep {
  readonly clusterId: Digest;
  readonly next: ClusterConfig;
  readonly change: ClusterChange;
  /** The authorisation of the preflight check, signed by the same keys. The file stores it as `trial`. */
  readonly preflight: ClusterChange;
  /** The file from which the plan was read. Errors name it. */
  readonly file?: string;
}

/** The steps of a reconfiguration, with their signatures. Exchange it only through `writePlan` and `readPlan`. */
export type Plan = readonly [PlanStep, ...PlanStep[]];

/** Returns the digest of the configuration before each step. */
const predecessorsOf = (
  first: string | undefined,
  route: readonly ClusterConfig[],
): readonly (string | undefined)[] => [first, ...route.slice(0, -1).map(configDigestOf)];

export const nameOf = ({ file }: PlanStep): string => file ?? "the plan";

/**
 * Checks that the steps are one plan, and that they show what their signers sign. Every plan passes this check, whether
 * it comes from a file, a mailbox or a program.
 * @throws AdminError PLAN_INVALID
 */
export function checkPlan(plan: Plan): void {
  const [first] = plan;
  const isShown = ({ clusterId, next, preflight }: PlanStep): boolean =>
    clusterId === first.clusterId && preflight.config === trialOf(next).config;
  const problem = plan.every(isShown)
    ? planProblem(plan.map(({ change, next }) => ({ config: change.config, next })))
    : "it differs from its signed text";
  if (problem === undefined) return;
  const message = `${nameOf(first)} is invalid, because ${problem}; create a new plan`;
  throw new AdminError("PLAN_INVALID", "invalid", message, { file: first.file });
}

/**
 * Writes a plan to a file that other parties can sign, with a program or with the commands. It replaces the file.
 * @example
 * writePlan("change.json", plan);
 */
export function writePlan(file: string, steps: Plan): void {
  checkPlan(steps);
  const written = ({ signatures }: ClusterChange): unknown =>
    signatures.map(({ key, signature }) => ({ key, signature: toHex(signature) }));
  const [{ clusterId, change: first }] = steps;
  const { expiresAtMs, after, failsTimers } = termsOf(first);
  const afters = predecessorsOf(
    after,
    steps.map(({ next }) => next),
  );
  const stored = steps.map(({ next: { moved: _moved, ...next }, change, preflight }, i) => ({
    after: afters[i],
    next: { ...next, genesis: undefined },
    signatures: written(change),
    trial: written(preflight),
  }));
  const expires = expiresAtMs === undefined ? undefined : new Date(expiresAtMs).toISOString();
  const json = { clusterId, expires, failsTimers, ...(after === undefined ? stored[0] : { steps: stored }) };
  writeSynced(file, `${JSON.stringify(json, undefined, 2)}\n`);
}

/**
 * Reads a plan file.
 * @throws AdminError PLAN_INVALID that says what is wrong with the file.
 * @example
 * const plan = await readPlan("change.json");
 */
export async function readPlan(file: string): Promise<Plan> {
  const invalid = (problem: string): AdminError =>
    new AdminError("PLAN_INVALID", "invalid", `${file}: ${problem}; create a plan file with \`cluster plan\``, {
      file,
    });
  let json: unknown;
  try {
    json = readJsonFile(file, PLAN_FILE_BYTES_MAX);
  } catch (error) {
    if (!/^[0-9a-f]{64}$/i.test(file)) throw invalid(error instanceof Error ? error.message : String(error));
    const problem = `${file} is a plan's ID, but the plan's file is needed here; \`cluster approve\` takes an ID`;
    throw new AdminError("PLAN_INVALID", "invalid", problem, { file });
  }
  const parsed = (Object.hasOwn(json ?? {}, "steps") ? several : single).safeParse(json);
  if (!parsed.success) throw invalid(z.prettifyError({ issues: parsed.error.issues.slice(0, 1) }));
  const read = (list: z.infer<typeof signatureList>): ClusterChange["signatures"] =>
    list.map(({ key, signature }) => ({ key, signature: fromHex(signature) }));
  const { clusterId, expires, failsTimers, steps: stored } = parsed.data;
  // A reconfiguration has no genesis. A stored plan may hold a note there, which does not count.
  const route = stored.map(({ next }) => parseCluster({ ...next, genesis: null }, file));
  const after = stored[0]?.after;
  const untied = predecessorsOf(after, route).findIndex((digest, i) => digest !== stored[i]?.after);
  if (untied >= 0) throw invalid(`step ${untied + 1} is not tied to the step before it`);
  const expiresAtMs = expires === undefined ? undefined : Date.parse(expires);
  const texts = stepTextsOf(route, { after, expiresAtMs, failsTimers });
  const steps = route.map((next, i): PlanStep => {
    const { signatures = [], trial = [] } = stored[i] ?? {};
    const change = { config: texts[i] ?? "", signatures: read(signatures) };
    return { clusterId: clusterId as Digest, next, change, preflight: trialOf(next, read(trial)), file };
  });
  return steps as [PlanStep, ...PlanStep[]];
}
