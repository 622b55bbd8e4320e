/** Wraps a production engine so that the simulator can observe and filter its inputs. */
import type { Digest, EngineName, Input, OrderingEngine, SeqNum, View } from "@narses/core";
import { createEngine as createPaxos } from "@narses/paxos";
import { createEngine as createPbft } from "@narses/pbft";
import { createEngine as createRaft } from "@narses/raft";
import type { EngineFactory } from "@narses/runtime";

export interface EngineWatch {
  /** Called when the engine has been created, before its first input. */
  made(engine: OrderingEngine, genesisRoot: Digest, executedSeq: SeqNum): void;
  /** Returns whether to withhold an input from the engine. A Byzantine replica may ignore messages. */
  hides(input: Input): boolean;
  takes(input: Input): void;
}

/** All engines are wrapped in the same way. The casts hide that their message types differ. */
const ENGINES: Readonly<Record<EngineName | "pbft", EngineFactory>> = {
  pbft: createPbft,
  raft: createRaft as unknown as EngineFactory,
  paxos: createPaxos as unknown as EngineFactory,
};

/** `firstView` is the view in which the engine begins. In an aged run, it lies above the first view of the epoch. */
export function watchedEngine(name: EngineName | undefined, watch: EngineWatch, firstView: View): EngineFactory {
  const create = ENGINES[name ?? "pbft"];
  return (config, tools, recovered) => {
    const engine = create({ ...config, firstView }, tools, recovered);
    watch.made(engine, config.genesisRoot, recovered?.executedSeq ?? engine.status().executedSeq);
    return {
      name: engine.name,
      screen: (message) => engine.screen(message),
      // Replicas sleep only in runs that draw features, so that the other seeds keep their runs.
      idleTicks: () => (config.parameters.compactViewChange === true ? (engine.idleTicks?.() ?? 0) : 0),
      status: () => engine.status(),
      readMark: () => engine.readMark?.(),
      step: (input) => {
        if (watch.hides(input)) return [];
        watch.takes(input);
        return engine.step(input);
      },
    };
  };
}
