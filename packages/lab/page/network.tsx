/** Draws the replicas in a ring, with the messages that travel between them. The lists offer the same by keyboard. */
import { CLIENT } from "@narses/scenarios";
import type { VNode } from "preact";
import type { Fork, Message, Replica } from "../src/playground/model/frame.ts";
import { toneOf } from "./parts.tsx";
import { frame, inFlight, isSketch, name, openMessage, run } from "./player.ts";

interface Point {
  readonly x: number;
  readonly y: number;
}

const NODE_RADIUS = 25;
const PACKET_LENGTH = 28;

/** The client is at the top of the ring. Below it the replicas alternate between left and right, as their cards do. */
function angleOf(id: number): number {
  const row = Math.floor(id / 2) + 1;
  const side = id % 2 === 0 ? -1 : 1;
  return (side * row * 2 * Math.PI) / (frame.value.replicas.length + 1);
}

function placeOf(id: number): Point {
  const angle = angleOf(id);
  return { x: 175 * Math.sin(angle), y: -150 * Math.cos(angle) };
}

const between = (a: Point, b: Point, share: number): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});

const translation = ({ x, y }: Point): string => `translate(${x}px, ${y}px)`;

function Wire({ a, b }: { a: Replica; b: Replica }): VNode {
  const start = placeOf(a.id);
  const end = placeOf(b.id);
  return (
    <line class={a.isCutOff === b.isCutOff ? "wire" : "wire cut"} x1={start.x} y1={start.y} x2={end.x} y2={end.y} />
  );
}

/** Returns the length and the direction of a message's path. */
function pathOf({ from, to }: Message): { readonly length: number; readonly degrees: number } {
  const dx = placeOf(to).x - placeOf(from).x;
  const dy = placeOf(to).y - placeOf(from).y;
  return { length: Math.hypot(dx, dy), degrees: (Math.atan2(dy, dx) * 180) / Math.PI };
}

/** An arrow marks the path of a message that has just arrived, and a cross marks a lost one. */
function Trail({ message }: { message: Message }): VNode {
  const { length, degrees } = pathOf(message);
  const path =
    message.fate === "lost"
      ? `M0 0H${length * 0.6}m-6 -6l12 12m0 -12l-12 12`
      : `M0 0H${length - NODE_RADIUS - 4}m-9 -5l9 5l-9 5`;
  const transform = `${translation(placeOf(message.from))} rotate(${degrees}deg)`;
  return <path class={`trail ${message.phase} ${message.fate}`} d={path} style={{ transform }} />;
}

/** Returns how far along its path a message is. Messages on one path queue up in its first half. */
function progressOf(message: Message): number {
  if (message.fate === "arrived") return 1;
  if (message.fate === "lost") return 0.6;
  const queue = inFlight.value.filter(({ from, to }) => from === message.from && to === message.to);
  const { length } = pathOf(message);
  const tail = NODE_RADIUS + 8;
  const head = Math.max(tail, 0.31 * length);
  const gap = Math.min(PACKET_LENGTH, (head - tail) / Math.max(1, queue.length - 1));
  return (head - gap * queue.indexOf(message)) / length;
}

function Packet({ message }: { message: Message }): VNode {
  const { id, from, to, phase, fate, value, label } = message;
  const place = between(placeOf(from), placeOf(to), progressOf(message));
  // A large cluster has a hundred packets in flight, which would hide each other at full size.
  const scale = Math.min(1, 6 / frame.value.replicas.length);
  return (
    <g
      class={`packet ${phase} ${fate} ${toneOf(value)}`}
      style={{ transform: `${translation(place)} scale(${scale})`, "--start": translation(placeOf(from)) }}
      onClick={() => openMessage(id)}
    >
      <title>{label}</title>
      <path d="M18 0L7 8.5A11 11 0 1 1 7 -8.5Z" transform={`rotate(${pathOf(message).degrees})`} />
      {toneOf(value) !== "empty" && <text>{value?.charAt(0)}</text>}
    </g>
  );
}

/** Shades the area of one quorum of a fork. Two such areas show their overlap. */
function Quorum({ side: { value, quorum } }: { side: Fork["sides"][number] }): VNode {
  const corners = quorum.toSorted((a, b) => angleOf(a) - angleOf(b)).map(placeOf);
  return <polygon class={`quorum ${toneOf(value)}`} points={corners.map(({ x, y }) => `${x},${y}`).join(" ")} />;
}

function Node({ replica }: { replica: Replica }): VNode {
  const { id, view, leads, lies, isCutOff, log } = replica;
  const place = placeOf(id);
  const isDown = view === undefined;
  const roles = [
    lies && "liar",
    leads && run.value.cluster.words.leader,
    isDown && "down",
    isCutOff && "cut off",
  ].filter(Boolean);
  const done = log.findLast(({ state, value }) => state === "executed" && value !== "nothing");
  return (
    <g class="node" data-leads={leads} data-lies={lies} data-down={isDown} style={{ transform: translation(place) }}>
      <circle r={NODE_RADIUS} />
      <text y={done === undefined ? 0 : -8}>{name(id)}</text>
      {done !== undefined && <text class={`done ${toneOf(done.value)}`} y={9}>{`✓${done.value}`}</text>}
      <text class="role" y={(place.y < 1 ? -1 : 1) * (NODE_RADIUS + 17)}>
        {roles.join(", ")}
      </text>
    </g>
  );
}

const LEGENDS = {
  PBFT: { propose: "pre-prepare", prepare: "prepare", commit: "commit", "view-change": "view change" },
  Raft: { propose: "append", commit: "appended", "view-change": "election" },
  sketch: { propose: "with a batch", other: "without a batch" },
} as const;

export function Network(): VNode {
  const { replicas, landed, fork } = frame.value;
  // A packet glides only if its element keeps its place in the document.
  const packets = [...inFlight.value, ...landed].sort((a, b) => a.id - b.id);
  return (
    <section class="card network" aria-label="Network">
      <svg viewBox="-220 -175 440 378" role="img" aria-label="The replicas and the messages between them">
        {fork?.sides.map((side) => (
          <Quorum key={side.value} side={side} />
        ))}
        {replicas.flatMap((a) => replicas.slice(a.id + 1).map((b) => <Wire key={`${a.id} ${b.id}`} a={a} b={b} />))}
        {landed.map((message) => (
          <Trail key={message.id} message={message} />
        ))}
        {packets.map((message) => (
          <Packet key={message.id} message={message} />
        ))}
        {replicas.map((replica) => (
          <Node key={replica.id} replica={replica} />
        ))}
        {!isSketch.value && (
          <g class="node" style={{ transform: translation(placeOf(CLIENT)) }}>
            <rect x={-28} y={-16} width={56} height={32} rx={8} />
            <text>client</text>
          </g>
        )}
      </svg>
      {fork !== undefined && !isSketch.value && (
        <p class="legend">
          {fork.sides.map(({ value }) => (
            <span key={value} class={toneOf(value)}>
              ■ quorum for {value}
            </span>
          ))}
        </p>
      )}
      <ul class="legend">
        {Object.entries(LEGENDS[run.value.cluster.protocol]).map(([phase, text]) => (
          <li key={phase} class={phase}>
            <b>{text}</b>
          </li>
        ))}
      </ul>
    </section>
  );
}
