/** Turns the option `upgrade` into the values that a plan sets. */
import { invalidOption, WINDOW } from "@narses/core";
import type { Goal } from "../change/next-config.ts";
import { refuseUnknown } from "../options.ts";
import { differencesOf, type Difference, type History } from "./differences.ts";

interface Upgraded {
  readonly goal: Goal;
  /** The differences that the upgrade cannot adopt, or that the cluster has chosen. */
  readonly kept: readonly Difference[];
}

/** Adds all that the cluster can adopt to the goal. The goal's own values win. */
export function withUpgrade(history: History, goal: Goal): Upgraded {
  const { upgrade = false, parameters = {} } = goal;
  if (upgrade === false) return { goal, kept: [] };
  const application = upgrade === true ? {} : upgrade;
  if (typeof application !== "object" || application === null)
    throw invalidOption("upgrade", "upgrade must be true, false, or an object with appVersion and parameters");
  refuseUnknown(application, ["appVersion", "parameters"]);

  const given = { ...parameters, appVersion: goal.appVersion };
  const keepsWindow = given.compactViewChange === false || (given.logWindow ?? given.checkpointInterval) !== undefined;
  const open = differencesOf(history, application)
    .filter(({ name }) => given[name] === undefined)
    .filter(({ name }) => !keepsWindow || !WINDOW.some((part) => part === name));
  const missing = open.filter(({ kind }) => kind === "missing");
  const { appVersion, ...adopted } = Object.fromEntries(missing.map(({ name, today }) => [name, today]));
  return {
    goal: { ...goal, ...(typeof appVersion === "number" && { appVersion }), parameters: { ...parameters, ...adopted } },
    kept: open.filter(({ kind }) => kind !== "missing"),
  };
}
