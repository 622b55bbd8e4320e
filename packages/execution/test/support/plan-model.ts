/**
 * Draws plans of several steps, with withdrawals and rivals, and lets the real rules decide them. Approver 0 lies: it
 * alters the steps that it posts, signs everything, keeps every signature, and submits any step at any time.
 */
import { epoch, type ClusterConfig } from "@narses/core";
import {
  approversOf,
  configDigestOf,
  planProblem,
  signChange,
  stepDigestOf,
  stepTextsOf,
  termsOf,
  textOf,
  withdrawalOf,
  type ClusterChange,
} from "@narses/membership";
import type { Random } from "../../../wire/test/support/mutate.ts";
import { Ballot, clusterId } from "./ballot.ts";
import { keyOf, names } from "./members.ts";

interface Plan {
  readonly steps: readonly { readonly config: string; readonly next: ClusterConfig }[];
  readonly signers: Set<string>;
  readonly withdrawn: Set<string>;
}

export interface Guards {
  /** With 2, the replicas do not tie a step to the one before it. */
  readonly executionVersion: number;
  /** With false, the correct approvers sign whatever is posted. */
  readonly checksPlans: boolean;
}

const ACTIONS = 30;
const LIAR = "replica 0";
const KEYS = new Map(names(7).map((name) => [name, keyOf(name)]));
const signed = (change: ClusterChange, name: string) => signChange(clusterId, change, KEYS.get(name)!);

/** Returns the first violation, and how many later steps were applied. */
export function runPlans(random: Random, { executionVersion, checksPlans }: Guards) {
  const below = (bound: number) => random.next(bound);
  const pick = <T>(items: readonly T[]): T | undefined => items[below(Math.max(1, items.length))];
  const approvers = names(below(3) === 0 ? 7 : 4);
  const ballot = new Ballot(approvers.length);
  ballot.cluster = { ...ballot.cluster, parameters: { ...ballot.cluster.parameters, executionVersion } };
  const plans: Plan[] = [];
  let lastText: string | undefined;
  let laterSteps = 0;
  const openStepOf = ({ steps }: Plan) => steps.find(({ next }) => next.epoch === ballot.cluster.epoch + 1);

  function altered(text: string, previous: ClusterConfig): string {
    const rival = pick(plans.flatMap(({ steps }) => steps))?.config ?? "";
    const marks = [{}, { after: configDigestOf(previous) }, { following: stepDigestOf(rival) }];
    return textOf({ ...termsOf({ config: text }), after: undefined, following: undefined, ...pick(marks) });
  }

  function post(): void {
    const { cluster } = ballot;
    // There are only two values, so that rivals often make the same change.
    const route = Array.from({ length: 1 + below(3) }, (_, i) => ({
      ...cluster,
      epoch: epoch(cluster.epoch + 1 + i),
      parameters: { ...cluster.parameters, requestTimeoutTicks: 200 + below(2) },
    }));
    const after = route.length > 1 ? configDigestOf(cluster) : undefined;
    const texts = stepTextsOf(route, { after, expiresAtMs: below(3) === 0 ? undefined : 5_000 + below(3) });
    const lies = below(4) === 0;
    const steps = route.map((next, i) => {
      const [text = "", previous] = [texts[i], route[i - 1]];
      return { next, config: lies && previous !== undefined ? altered(text, previous) : text };
    });
    const accepts = !checksPlans || planProblem(steps) === undefined;
    const signers = new Set(approvers.filter((name) => name === LIAR || (accepts && below(8) > 0)));
    plans.push({ steps, signers, withdrawn: new Set() });
  }

  function withdraw(plan: Plan): void {
    const [step, name] = [openStepOf(plan), pick([...plan.signers].filter((each) => each !== LIAR))];
    if (step === undefined || name === undefined) return;
    const withdrawal = withdrawalOf({ config: step.config, signatures: [] }, step.next.epoch);
    if (ballot.result(signed(withdrawal, name)).status === "ok") plan.withdrawn.add(name);
  }

  /** An approver stands by a text if it stands by a plan whose turn that text is. */
  function standsBy(name: string, text: string): boolean {
    const isDue = ({ steps }: Plan) =>
      steps.some(({ config }, i) => config === text && (i === 0 || steps[i - 1]?.config === lastText));
    return name === LIAR || plans.some((plan) => isDue(plan) && plan.signers.has(name) && !plan.withdrawn.has(name));
  }

  function submit(plan: Plan): string | undefined {
    const step = openStepOf(plan);
    if (step === undefined) return undefined;
    const { config } = step;
    const copies = plans.filter(({ steps }) => steps.some((other) => other.config === config));
    const signers = new Set(copies.flatMap((copy) => [...copy.signers]));
    if (typeof ballot.run([...signers].reduce(signed, { config, signatures: [] })) === "string") return undefined;
    const standing = approvers.filter((name) => standsBy(name, config)).length;
    if (standing < approversOf(ballot.cluster).needed)
      return `step ${plan.steps.indexOf(step) + 1} began epoch ${step.next.epoch} with ${standing} approvers`;
    if (step !== plan.steps[0]) laterSteps++;
    lastText = config;
    ballot.enter();
    return undefined;
  }

  for (let action = 0; action < ACTIONS; action++) {
    const plan = pick(plans.filter((each) => openStepOf(each) !== undefined));
    const draw = below(10);
    if (plan === undefined || draw < 4) post();
    else if (draw < 7) withdraw(plan);
    else {
      const violation = submit(plan);
      if (violation !== undefined) return { violation, laterSteps };
    }
  }
  return { violation: undefined, laterSteps };
}
