/** The parts for old clients, as a cluster in its first epoch has them. */
import { hasher } from "@narses/crypto";
import { EpochCheck } from "../src/old-clients/epoch-check.ts";
import { Sightings } from "../src/old-clients/sightings.ts";

export const noOldClients = () => ({
  epochCheck: new EpochCheck({ epoch: 0, epochs: undefined, refuse: () => undefined, readAgain: () => undefined }),
  sightings: new Sightings({ cluster: { clientKeys: [] }, hasher, nowMs: () => 0, isBehind: () => false }),
});
