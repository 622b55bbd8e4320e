/** A production client that submits each idempotency key several times, and expects one execution. */
import { NarsesError } from "@narses/core";
import { Violation } from "../base/violation.ts";
import type { ClientTask } from "../clients/real-clients.ts";
import type { World } from "../world.ts";

const PAUSE_MEAN_US = 400_000;
/** The first receipt may be pruned or out of reach, and a reconfiguration may lower the limits of a bundle. */
const EXCUSES: readonly unknown[] = ["UNAVAILABLE", "ALREADY_EXECUTED", "REQUEST_TOO_LARGE"];

export const repeatKeys =
  (world: World): ClientTask =>
  async (client, sleep) => {
    const random = world.random.split("repeater");
    const outcomes = new Map<number, string>();
    const submit = async (key: number): Promise<void> => {
      try {
        const { seq, result } = await client.submit(null, { idempotencyKey: String(key) });
        const outcome = `${JSON.stringify(result)} in block ${seq}`;
        const first = outcomes.get(key);
        outcomes.set(key, outcome);
        if (first === undefined) return;
        if (first !== outcome)
          throw new Violation("safety", "real-client", `idempotency key ${key} gave ${first}, and then ${outcome}`);
        world.features?.occurred("repeated operations", world.book.at(seq));
      } catch (error) {
        if (!(error instanceof NarsesError && EXCUSES.includes(error.data["code"] ?? error.code))) throw error;
      }
    };
    for (let key = 0; key === 0 || !world.healed; key++) {
      await Promise.all([submit(key), sleep(100).then(() => submit(random.int(0, key)))]);
      if (!world.healed) await sleep(random.int(0, 2 * PAUSE_MEAN_US));
    }
  };
