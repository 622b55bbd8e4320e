/** The parts of a replica that outlive an epoch. */
import type { Logger } from "@narses/core";
import type { Epochs } from "@narses/client";
import type { Clock, Incidents } from "@narses/runtime";
import type { ProcessAdmin } from "../admin/process-admin.ts";
import type { ReplicaHome } from "../home/home.ts";
import type { DamageRecord } from "../repair/damage-record.ts";

/** The objects that outlive an epoch. */
export interface Surroundings {
  readonly home: ReplicaHome;
  readonly epochs: Epochs;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly incidents: Incidents;
  readonly damage: DamageRecord;
  readonly admin: ProcessAdmin;
}
