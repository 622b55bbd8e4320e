/** Lists what a further production client does for the features that need one. */
import type { ClientTask } from "../clients/real-clients.ts";
import { repeatKeys } from "./repeater.ts";
import { spendWork } from "../clients/spender.ts";
import { isOn } from "../features/features.ts";
import type { World } from "../world.ts";
import { audit, ignoreFailure } from "./auditor.ts";
import { Operator } from "./operator.ts";
import type { TimeLimit } from "./time-limit.ts";

const AUDIT_MEAN_US = 200_000;

const fetchReceipts =
  (world: World): ClientTask =>
  async (client, sleep) => {
    const random = world.random.split("auditor");
    while (!world.healed) {
      await sleep(random.exponential(AUDIT_MEAN_US));
      const first = (world.plan.age?.slot ?? 0) + 1;
      const seq = random.int(first, Math.max(first, ...world.correct.map(({ head }) => head?.seq ?? 0)));
      await audit(world, client, seq);
      const fetching = client.receipt({ seq, operation: 0 }).catch(ignoreFailure);
      const receipt = await Promise.race([fetching, sleep(AUDIT_MEAN_US)]);
      if (receipt === undefined) continue;
      world.onReceipt(receipt);
      world.features?.occurred("receipts", world.book.at(seq));
    }
  };

export function tasksOf(world: World, limit: TimeLimit | undefined): readonly ClientTask[] {
  const tasks = isOn(world.plan.features, "receipts", 0) ? [fetchReceipts(world)] : [];
  if (limit !== undefined) tasks.push((client, sleep) => new Operator(world, limit, client).run(sleep));
  if (isOn(world.plan.features, "expensive operations", 0)) {
    tasks.push(
      spendWork({
        random: world.random.split("spender"),
        isHealed: () => world.healed,
        hasBudget: (seq) => world.book.at(seq).parameters.workMax !== undefined,
        onRefused: (seq) => world.features?.occurred("expensive operations", world.book.at(seq)),
      }),
    );
  }
  if (isOn(world.plan.features, "repeated operations", 0)) tasks.push(repeatKeys(world));
  return tasks;
}
