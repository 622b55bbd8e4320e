/** Lists the scenarios. */
import type { Scenario } from "../scenario.ts";
import { archive, restore, snapshot } from "./backups.ts";
import { founding, serviceFounding } from "./founding.ts";
import { ledger } from "./ledger.ts";
import { mirror } from "./mirror.ts";
import { firstStart, underWrites } from "./replicas.ts";

export const SCENARIOS: readonly Scenario[] = [
  founding,
  serviceFounding,
  firstStart("pbft", 1),
  firstStart("pbft", 4),
  firstStart("raft", 3),
  underWrites("pbft", 4),
  underWrites("raft", 3),
  underWrites("paxos", 3),
  archive,
  snapshot,
  restore,
  ledger,
  mirror,
];
