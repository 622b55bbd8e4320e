/** The process of a Byzantine replica of the etcd service. */
import { etcdApp } from "../../src/state-machine/index.ts";
import { runLiar } from "../../../../test/support/services/lies.ts";

await runLiar(etcdApp);
