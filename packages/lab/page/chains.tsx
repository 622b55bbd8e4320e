/** Draws the two chains of a sketch's fork. They stand there from the first step, and fill as the replicas decide. */
import type { VNode } from "preact";
import type { ChainBlock } from "../src/playground/model/frame.ts";
import { Card, toneOf } from "./parts.tsx";
import { frame, name, run } from "./player.ts";

/** The block counts as decided once one of `replicas` has decided it at the step that is shown. */
function Block({ block, replicas }: { block: ChainBlock; replicas: readonly number[] }): VNode {
  const { value, slot, proposal } = block;
  const isDecided = replicas.some((id) =>
    frame.value.replicas[id]?.log.some((entry) => entry.slot === slot && entry.value === value),
  );
  const state = slot === undefined ? "proposed" : isDecided ? "executed" : "due";
  return (
    <li>
      <div class={`entry ${state} ${toneOf(value)}`}>
        {slot !== undefined && `${slot}: `}
        <b>{value}</b>
        {proposal !== undefined && <small>{`view ${proposal.view}, by ${name(proposal.from)}`}</small>}
        <small>{{ proposed: "only proposed", executed: "decided", due: "decided later" }[state]}</small>
      </div>
    </li>
  );
}

export function Chains(): VNode | null {
  const { fork } = run.value.last;
  if (fork?.chains === undefined) return null;
  const { trunk, branches } = fork.chains;
  const owners = branches.map(({ replica }) => replica);
  const isOneReplica = new Set(owners).size === 1;
  return (
    <Card id="chains" title={`The two chains part in slot ${fork.slot}`}>
      {/* A long chain scrolls, which must work by keyboard too. */}
      <div class="tree" tabIndex={0}>
        <ol class="chain" aria-label="What both chains share">
          <li class="origin soft">start</li>
          {trunk.map((block) => (
            <Block key={block.slot} block={block} replicas={owners} />
          ))}
          <li class="stem" aria-hidden="true" />
        </ol>
        <div class="branches">
          {branches.map(({ replica, blocks }, index) => {
            const title = isOneReplica
              ? `${name(replica)}'s ${index === 0 ? "first" : "second"} chain`
              : `${name(replica)}'s chain`;
            return (
              <ol key={title} class="chain" aria-label={title}>
                {blocks.map((block) => (
                  <Block key={`${block.slot} ${block.value}`} block={block} replicas={[replica]} />
                ))}
                <li class="owner">{title}</li>
              </ol>
            );
          })}
        </div>
      </div>
    </Card>
  );
}
