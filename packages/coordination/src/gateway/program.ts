/** The commands that the program of every service has. */
import {
  addVerifyCommands,
  registerArchive,
  registerCluster,
  registerDeploy,
  registerDoctor,
  registerDrill,
  registerKey,
  registerMember,
  registerRecover,
  registerSnapshot,
  registerStart,
  registerStatus,
  registerStop,
  registerWal,
  registerWhy,
  VERIFY_DESCRIPTION,
  type Register,
} from "@narses/cli";
import { GRANTS_VERSION } from "../machine/behaviours.ts";
import { grantsCheckOf } from "./check-grants.ts";
import { addDev } from "./dev-command.ts";
import { addGateway } from "./gateway-command.ts";
import { addGrants } from "./grants-command.ts";
import { addInit } from "./init-command.ts";
import { changeReviewOf } from "./review-change.ts";
import { reviewGrants } from "./review-grants.ts";
import { gatewayFiles, gatewayHome, KEEP_BLOCKS, NEW_PARAMETERS } from "./service-cluster.ts";
import type { Service } from "./service.ts";
import { rightsOf } from "./leaving.ts";

/**
 * Returns all commands of a service's program, with its own ones behind those that start and stop it.
 * @example
 * runProgram(argv, surroundings, { name, description, version, commands: serviceCommands(service, [importCommand]) });
 */
export function serviceCommands(service: Service, own: readonly Register[]): readonly Register[] {
  const { terms, repairOption } = service;
  const grants: Register = (program, runner) => {
    const rest = repairOption === undefined ? "and the quota" : `the quota, and ${repairOption.subject}`;
    const description = `show or change what each party may do, ${rest}`;
    if (terms !== undefined) addGrants(program.command("grants").description(description), runner, service, terms);
  };
  const generic =
    (register: typeof registerStart): Register =>
    (program, runner) =>
      register(program, runner, {
        ...(terms !== undefined && {
          reviewGenesis: (cluster, party) => Promise.resolve(reviewGrants(cluster, party, terms)),
          reviewChange: changeReviewOf(service),
          checkHome: grantsCheckOf(terms),
          rightsOf,
        }),
        newClusters: {
          parameters: NEW_PARAMETERS,
          ...(terms !== undefined && { appVersion: service.rulesVersion ?? GRANTS_VERSION }),
        },
        ...service,
        keepBlocksByDefault: KEEP_BLOCKS,
        clientKeyFiles: [gatewayFiles(gatewayHome(".", 0)).key],
      });
  const shared =
    (name: string, description: string, add: typeof addDev): Register =>
    (program, runner) =>
      add(program.command(name).description(description), runner, service);
  return [
    shared("dev", "run a cluster and a gateway on this machine; it prints `ready` when it serves", addDev),
    shared("init <DIR>", "create a cluster file, and a home directory for each replica and gateway", addInit),
    ...[registerMember, registerDoctor, registerDeploy, registerStart].map(generic),
    shared("gateway", "serve clients from a verified copy of the state; it prints `ready` when it serves", addGateway),
    generic(registerStop),
    ...own,
    grants,
    generic(registerStatus),
    generic(registerWhy),
    shared("verify", VERIFY_DESCRIPTION, addVerifyCommands),
    ...[registerCluster, registerSnapshot, registerArchive, registerRecover].map(generic),
    ...[registerDrill, registerKey, registerWal].map(generic),
  ];
}
