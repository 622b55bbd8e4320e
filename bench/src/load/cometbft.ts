/**
 * Defines the Byzantine baseline: four validators of CometBFT with its built-in key-value application. Votes are
 * signed and durable. Transactions are not signed.
 */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { heightOf, peersOf } from "./cometbft-client.ts";
import type { Peer } from "./peer.ts";

const VALIDATORS = 4;
/** These settings remove the wait after a commit, turn off unneeded work, and make room for the load. */
const SETTINGS = {
  CMT_CONSENSUS_TIMEOUT_COMMIT: "0s",
  CMT_CONSENSUS_SKIP_TIMEOUT_COMMIT: "true",
  CMT_CONSENSUS_CREATE_EMPTY_BLOCKS: "false",
  // A cluster can be suspended in the middle of a block. A timeout would then add a second to its next turn.
  CMT_CONSENSUS_TIMEOUT_PROPOSE: "60s",
  CMT_TX_INDEX_INDEXER: "null",
  CMT_MEMPOOL_RECHECK: "false",
  CMT_P2P_PEX: "false",
  CMT_MEMPOOL_SIZE: "20000",
  CMT_MEMPOOL_CACHE_SIZE: "100000",
  CMT_RPC_MAX_REQUEST_BATCH_SIZE: "0",
};
/** The default gossip is made for wide networks, and would keep CometBFT waiting on one machine. */
const TUNED = {
  CMT_CONSENSUS_PEER_GOSSIP_SLEEP_DURATION: "5ms",
  CMT_P2P_FLUSH_THROTTLE_TIMEOUT: "1ms",
  CMT_P2P_SEND_RATE: "1000000000",
  CMT_P2P_RECV_RATE: "1000000000",
};

const run = (...args: readonly string[]): string => execFileSync("cometbft", args, { encoding: "utf8" }).trim();

export const COMET_BFT: Peer = {
  program: "cometbft",
  client: "cometbft",
  versionArgument: "version",
  n: VALIDATORS,
  commands(directory, members) {
    run(
      "testnet",
      "--v",
      String(members.length),
      "--o",
      directory,
      "--home",
      directory,
      "--populate-persistent-peers=false",
    );
    const home = (i: number): string => join(directory, `node${i}`);
    const peers = members.map(({ peer }, i) => `${run("show-node-id", "--home", home(i))}@${peer}`);
    return members.map(({ client, peer }, i) => ({
      args: [
        "start",
        "--home",
        home(i),
        "--proxy_app",
        "persistent_kvstore",
        "--log_level",
        "error",
        "--rpc.laddr",
        `tcp://${client}`,
        "--p2p.laddr",
        `tcp://${peer}`,
        "--p2p.persistent_peers",
        peers.filter((_, other) => other !== i).join(","),
      ],
      env: { ...SETTINGS, ...TUNED },
    }));
  },
  // The first block comes before all links are up. If the cluster is suspended then, its delayed dials collide.
  needsAll: true,
  serves: async (address) => (await heightOf(address)) > 0 && (await peersOf(address)) === VALIDATORS - 1,
};
