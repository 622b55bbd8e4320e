/** `cluster status` shows the progress of a reconfiguration or upgrade, as each replica reports it. */
import { withConnection } from "../connection.ts";
import type { ClientFlags } from "../options.ts";
import type { CommandContext } from "../context.ts";
import { table } from "../table.ts";
import { openAsker, type ReadyAnswer } from "@narses/admin";
import { epochsToDisplay } from "./current-epochs.ts";

/** How long to wait for a connection. Enough replicas have just answered, so this affects only the others. */
const STRAGGLERS_MS = 5_000;
const COLUMNS = ["replica", "epoch", "app version", "supported versions", "reconfiguration"].map((title) => ({
  title,
}));

function rowOf(answer: ReadyAnswer): readonly string[] {
  if (answer.ready === undefined) return [String(answer.replica), "?", "?", "?", answer.problem];
  const {
    epoch,
    versions: { oldest, latest },
    state,
  } = answer.ready;
  const change =
    state === undefined
      ? "is about to join"
      : state.lastSlot === null
        ? "none"
        : `decided: epoch ${epoch + 1} begins after block ${state.lastSlot}`;
  return [
    String(answer.replica),
    String(epoch),
    String(state?.version ?? "?"),
    oldest === latest ? String(latest) : `${oldest} to ${latest}`,
    change,
  ];
}

export async function progress(context: CommandContext, flags: ClientFlags): Promise<undefined> {
  const { output, signal } = context;
  const { epochs, confirmed } = await epochsToDisplay(context, flags);
  const { cluster } = epochs.current;
  // Opening a connection finds the key that may read, and explains a denial.
  const opening = { cluster: epochs.file, anonymous: true, replicasNeeded: 1, signal };
  const key = cluster.reads === undefined ? undefined : await withConnection(flags, opening, async (open) => open.key);
  const asker = await openAsker(epochs, cluster, signal, key);
  const timeouts = {
    connectMs: flags.isTimeoutGiven === true ? flags.timeout * 1_000 : STRAGGLERS_MS,
    answerMs: flags.timeout * 1_000,
  };
  const replicas = await Promise.all(cluster.replicas.map(({ id }) => asker.ask(id, timeouts))).finally(() =>
    asker.close(),
  );
  output.result({ epoch: cluster.epoch, confirmed, replicas }, table(COLUMNS, replicas.map(rowOf)));
  return undefined;
}
