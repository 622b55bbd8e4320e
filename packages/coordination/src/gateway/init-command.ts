/** `init`: the cluster file, and a home directory for each replica and each gateway. */
import {
  addInitOptions,
  argument,
  examples,
  integerOption,
  readInitOptions,
  reportInit,
  usage,
  type Command,
  type InitFlags,
  type Runner,
} from "@narses/cli";
import { powersOf } from "../machine/notices.ts";
import { addGrantOptions, extendParties, type GrantFlags } from "./grant-options.ts";
import { createServiceCluster, describeTolerance, rulesFor, type ServiceCluster } from "./service-cluster.ts";
import type { Service } from "./service.ts";

/** The most gateways that `init` creates. Each holds a connection and a waiting call at every replica. */
const GATEWAYS_MAX = 256;

interface Flags extends InitFlags, GrantFlags {
  readonly gateways: number;
}

function explain(directory: string, made: ServiceCluster, flags: Flags, name: string): string {
  const unlock = flags.passphraseFile === undefined ? "" : ` --passphrase-file ${flags.passphraseFile}`;
  const hasManyHosts = (flags.host?.length ?? 0) > 1;
  return [
    `${directory}/${made.created ? "" : " already exists with the same options; nothing was changed"}`,
    "  cluster.json    public: it names the replicas and the keys that they admit",
    "  admin.key       key for commands such as `status` and `snapshot`: it can read and write everything",
    ...made.cluster.replicas.map(
      ({ id, addresses }) => `  replica-${id}/      home of replica ${id}, at ${addresses[0]}`,
    ),
    ...made.gateways.map((_, index) => `  gateway-${index}/      home of a gateway, which runs beside its clients`),
    "",
    describeTolerance(made.cluster),
    hasManyHosts ? "Next, copy each home to its machine, and run there:" : "Next:",
    ...made.homes.map((home) => `  ${name} start --home ${home}${unlock} &`),
    `  ${name} gateway --home ${made.gateways[0]}${unlock}`,
  ].join("\n");
}

/**
 * Adds the options and the action of `init <DIR>`.
 * @example
 * addInit(program.command("init <DIR>"), runner, service);
 */
export function addInit(command: Command, runner: Runner, service: Service): void {
  const { name, terms } = service;
  addInitOptions(command).option("--gateways <N>", "number of gateways", integerOption(1, GATEWAYS_MAX), 1);
  service.addGenesisOptions(command);
  if (terms !== undefined) addGrantOptions(command, terms);
  examples(command, [
    `${name} init ${service.directory}`,
    `${name} init ${service.directory} --host a.example,b.example,c.example,d.example --gateways 2`,
  ]);
  runner.run(command, async (context, args, flags: Flags) => {
    const directory = argument(args, 0);
    if (flags.member !== undefined && command.getOptionValueSource("gateways") === "cli")
      throw usage(
        "--gateways cannot be combined with --member, because each member brings its own gateway",
        "gateways",
      );
    const given = await readInitOptions(flags);
    const { members = [] } = given;
    const parties = terms === undefined ? [] : extendParties([], members, flags, terms);
    const genesis = (admin: string): object => {
      const own = service.genesisOf(flags, admin);
      return parties.length === 0 ? own : { ...own, parties };
    };
    const options = { ...given, ...(await rulesFor(directory, service)), genesis };
    const made = await createServiceCluster(directory, flags.member === undefined ? flags.gateways : 0, options);
    if (terms !== undefined && parties.length > 0)
      for (const { text } of powersOf(parties, terms)) context.output.note(text);
    const { created, clusterPath, adminKeyPath, adminPublicKey, homes, gateways } = made;
    const paths = { cluster: clusterPath, adminKey: adminKeyPath, replicas: homes, gateways };
    const value = { directory, created, ...paths, adminPublicKey, f: made.cluster.f };
    return reportInit(context, service, made, { value, text: explain(directory, made, flags, name) });
  });
}
