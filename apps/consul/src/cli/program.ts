/** The command line of the Consul service. */
import { serviceCommands } from "@narses/coordination/gateway";
import { lazily, runProgram, VERSION, type Exit, type Surroundings } from "@narses/cli";
import { CONSUL } from "./consul-service.ts";

const EPILOGUE = `
Exit status:
  0 done            1 defect              2 wrong usage          3 cluster file, key, port or data directory
  4 refused         5 cluster unreachable 6 does not verify      130 interrupted

Start here:
  $ narses-consul dev &                    # one replica and a gateway: HTTP on 127.0.0.1:8500, DNS on 8600
  $ consul kv put greeting hello
  $ dig @127.0.0.1 -p 8600 consul.service.consul

Run it for real:
  $ narses-consul init ./consul && export NARSES_DIR=./consul
  $ for i in 0 1 2 3; do narses-consul start --home ./consul/replica-$i --log-file replica-$i.log & done
  $ narses-consul gateway --home ./consul/gateway-0`;

const COMMANDS = serviceCommands(CONSUL, [
  lazily(
    "allow <PUBLIC_KEY>",
    "let the gateway with this key change the registrations of all nodes",
    async () => (await import("./allow-command.ts")).addAllow,
  ),
]);

/** Runs the command line `argv` (without node and script) and returns the exit status; never throws. */
export const runCommandLine = (argv: readonly string[], surroundings: Surroundings): Promise<Exit> =>
  runProgram(argv, surroundings, {
    name: CONSUL.name,
    description:
      "Discovery, locks and keys for Consul clients that stay correct while up to f of 3f+1 replicas crash or lie.",
    version: VERSION,
    epilogue: EPILOGUE,
    commands: COMMANDS,
  });
