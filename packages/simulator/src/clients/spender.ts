/** A production client whose operations need about one budget of work, so that many are refused or deferred. */
import { NarsesError, TODAYS_PARAMETERS } from "@narses/core";
import type { Random } from "../base/random.ts";
import { Violation } from "../base/violation.ts";
import type { Spending } from "../replica/counter-app.ts";
import type { ClientTask } from "./real-clients.ts";

const { workMax: WORK_BUDGET = 0 } = TODAYS_PARAMETERS;
const PAUSE_MEAN_US = 700_000;
/** The store's calls cost less than this, so within this margin their exact price decides the result. */
const MARGIN = 400;

interface SpenderOptions {
  readonly random: Random;
  readonly isHealed: () => boolean;
  readonly hasBudget: (seq: number) => boolean;
  readonly onRefused: (seq: number) => void;
}

export const spendWork =
  ({ random, isHealed, hasBudget, onRefused }: SpenderOptions): ClientTask =>
  async (client, sleep) => {
    let number = 0;
    const submit = async (units: number): Promise<void> => {
      const wrong = (what: string): Violation =>
        new Violation("safety", "real-client", `an operation of ${units} units ${what}`);
      try {
        const { seq } = await client.submit({ number: ++number, units } satisfies Spending);
        if (units >= WORK_BUDGET && hasBudget(seq)) throw wrong(`was executed in block ${seq}`);
      } catch (error) {
        if (!(error instanceof NarsesError)) throw error;
        // A reconfiguration has lowered the limits of a bundle.
        if ([error.code, error.data["code"]].includes("REQUEST_TOO_LARGE")) return;
        if (error.data["code"] !== "WORK_EXCEEDED" || units < WORK_BUDGET - MARGIN)
          throw wrong(`failed: ${error.message}`);
        onRefused(Number(error.data["seq"]));
      }
    };
    const draw = (): number => random.pick([1, WORK_BUDGET / 2, WORK_BUDGET - random.int(0, MARGIN)]);
    do {
      const first = [submit(draw()), submit(WORK_BUDGET)];
      // The second bundle is under way while the first is deferred.
      await Promise.all([...first, sleep(100).then(() => submit(draw()))]);
      if (!isHealed()) await sleep(random.int(0, 2 * PAUSE_MEAN_US));
    } while (!isHealed());
  };
