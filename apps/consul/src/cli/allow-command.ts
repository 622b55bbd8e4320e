/** `allow`: lets a gateway change the registrations of all nodes, or takes that right back. */
import {
  addClusterOptions,
  argument,
  examples,
  usage,
  withConnection,
  type ClientFlags,
  type Command,
  type Runner,
} from "@narses/cli";
import type { Operation } from "../state-machine/operations.ts";

interface Flags extends ClientFlags {
  readonly revoke?: boolean;
}

export function addAllow(command: Command, runner: Runner): void {
  addClusterOptions(command, { signs: true }).option("--revoke", "let the gateway change only its own nodes again");
  examples(command, [
    "narses-consul allow PUBLIC_KEY --dir ./consul",
    "narses-consul allow PUBLIC_KEY --revoke --dir ./consul",
  ]);
  runner.run(command, async ({ signal, output }, args, flags: Flags) => {
    const key = argument(args, 0).toLowerCase();
    if (!/^[0-9a-f]{64}$/.test(key))
      throw usage(
        "a public key has 64 hex digits; `narses-consul key show HOME/gateway.key` prints that of a gateway",
        "key",
      );
    const isAllowed = flags.revoke !== true;
    const operation: Operation = { type: "allow", key, isAllowed };
    await withConnection(flags, { signal, note: output.note }, ({ client, epochs }) => {
      if (isAllowed && epochs.current.cluster.clientKeys?.includes(key) !== true)
        throw usage(`the cluster does not admit the key ${key}; pass the public key of one of its gateways`, "key");
      return client.submit(operation, { signal });
    });
    const scope = isAllowed ? "the registrations of all nodes" : "only the nodes that it has registered";
    output.result({ key, isAllowed }, `The key ${key} may change ${scope}.`);
    return undefined;
  });
}
