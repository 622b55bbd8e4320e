/** The process of a Byzantine replica of the ZooKeeper service. */
import { runLiar } from "../../../../test/support/services/lies.ts";
import { createZooKeeperApp } from "../../src/state-machine/app.ts";

await runLiar(createZooKeeperApp());
