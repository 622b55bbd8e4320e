/** The process of a Byzantine replica of the Consul service. It changes the addresses in the blocks that it sends. */
import { runLiar } from "../../../../test/support/services/lies.ts";
import { createConsulApp } from "../../src/state-machine/app.ts";

await runLiar(createConsulApp(), ["10.1.1.", "10.6.6."]);
