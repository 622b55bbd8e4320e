/** A mirror with a directory. It holds a copy, so it may lose anything, as long as it fetches that again by itself. */
import { join } from "node:path";
import { expect } from "vitest";
import { openMirror } from "../programs/servers.ts";
import type { Scenario } from "../scenario.ts";
import { clusterIn, surroundWithCluster, withClient, write } from "./cluster.ts";

export const mirror: Scenario = {
  name: "mirror",
  cuts: { sample: 6, full: 40 },
  controls: [],
  surround: surroundWithCluster,
  async record(recording) {
    const cluster = clusterIn(recording.folder);
    for (let start = 0; start < 2; start++) {
      await write(cluster, 10);
      const running = await recording.start("mirror", cluster, join(recording.disk, "mirror"));
      await write(cluster, 20);
      const { seq } = await withClient(cluster, (client) => client.submit(0));
      await running.printed(new RegExp(`block ${seq}\n`));
      recording.acknowledge("block", seq);
      await recording.stop();
    }
  },
  async check({ folder, disk }) {
    const reopened = await openMirror(clusterIn(folder), join(disk, "mirror"));
    try {
      const { result: writes } = await reopened.client.submit(0);
      await reopened.sync();
      expect((await reopened.query(null)).result).toEqual(writes);
    } finally {
      await reopened.close();
    }
  },
};
