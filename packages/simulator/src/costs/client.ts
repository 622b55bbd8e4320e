/** Runs a production client on a machine of its own, and records how long its operations wait. */
import { connect, type AppClient, type Membership } from "@narses/client";
import { toHex, NarsesError, type ClientConnection, type ClientTransport } from "@narses/core";
import { DEFAULT_LIMITS } from "@narses/network/frames";
import type { Process } from "../base/process.ts";
import type { Random } from "../base/random.ts";
import { clientTimers } from "../clocks/process-timers.ts";
import type { CostReplica } from "./replica.ts";
import type { Wait } from "./service.ts";
import type { Load } from "./setting.ts";
import { Flow, type Uplink } from "./uplink.ts";
import type { CostWorld } from "./world.ts";

type Handlers = Parameters<ClientTransport["start"]>[0];

const TURN_US = 20;
/** Clients start within this time, so that they do not run in lockstep. */
const START_SPREAD_MS = 20;
/** A client waits this long before it submits again what was refused for overload. */
const RETRY_MS = 100;

const TRUSTING: Pick<Membership, "keyOf"> = { keyOf: () => ({ bytes: new Uint8Array(0), verify: () => true }) };

export class CostClient {
  readonly waits: Wait[] = [];
  onAnswer: () => void = () => undefined;
  private readonly world: CostWorld;
  private readonly load: Load;
  private readonly machine: number;
  private readonly name: string;
  private readonly process: Process;
  private readonly uplink: Uplink;
  private readonly random: Random;

  constructor(world: CostWorld, load: Load, group: number, machine: number) {
    this.world = world;
    this.load = load;
    this.machine = machine;
    this.name = `client ${group}.${machine}`;
    this.process = world.newProcess(this.name);
    this.uplink = world.newUplink(load.mbit);
    this.random = world.random.split(this.name);
  }

  start(replicas: readonly CostReplica[]): void {
    this.run(replicas).catch((error: unknown) => this.world.fail(this.name, error));
  }

  private async run(replicas: readonly CostReplica[]): Promise<void> {
    const { world, process } = this;
    const key = world.cryptography.signingKey(this.name);
    world.parties.set(toHex(key.publicKey), this.load.party);
    const client = await connect({
      cluster: world.cluster,
      key,
      transport: this.transport(replicas),
      timers: { ...clientTimers(process), afterTurn: (callback) => process.after(TURN_US, callback) },
      session: 0,
      timeouts: { connectMs: Infinity, operationMs: Infinity },
    });
    // The replicas sign with the simulator's cheap keys, which Ed25519 would refuse.
    Object.assign(client.epochs.current, TRUSTING);
    await this.sleep(this.random.int(0, START_SPREAD_MS));
    const { inFlight = 1, payloadBytes = 128, job } = this.load;
    const payload = job ?? new Uint8Array(payloadBytes);
    await Promise.all(Array.from({ length: inFlight }, () => this.keepSubmitting(client, payload)));
  }

  private async keepSubmitting(client: AppClient, payload: unknown): Promise<never> {
    const { world, load, random } = this;
    for (;;) {
      const wait = { fromMs: world.nowMs, untilMs: Infinity };
      this.waits.push(wait);
      while (!(await isAnswered(client.submit(payload)))) await this.sleep(RETRY_MS);
      wait.untilMs = world.nowMs;
      this.onAnswer();
      if (load.thinkMs !== undefined) await this.sleep(random.exponential(load.thinkMs));
    }
  }

  private sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.process.after(1_000 * ms, resolve));
  }

  private transport(replicas: readonly CostReplica[]): ClientTransport {
    let senders: readonly ((frame: Uint8Array) => boolean)[] = [];
    return {
      start: (handlers) => {
        senders = replicas.map((replica) => this.dial(replica, handlers));
        return Promise.resolve();
      },
      send: (to, frame) => senders[to]?.(frame) ?? false,
      stop: () => Promise.resolve(),
    };
  }

  /** Connects to a replica, and returns the function that sends to it. */
  private dial(replica: CostReplica, handlers: Handlers): (frame: Uint8Array) => boolean {
    const { world, process, machine, name } = this;
    const { clientQueueBytesMax } = DEFAULT_LIMITS;
    let isUp = false;
    const report = (connected: boolean): void =>
      process.after(0, () => {
        isUp = connected;
        handlers.onReplica(replica.id, connected);
      });
    const up = new Flow(this.uplink, clientQueueBytesMax, world.delays(machine, replica.id));
    const down = replica.open(machine, clientQueueBytesMax, () => report(false));
    const connection: ClientConnection = {
      label: name,
      send(given) {
        const frame = replica.forClient(given);
        return replica.send(down, frame, () => process.run(() => handlers.onFrame(replica.id, frame)));
      },
    };
    report(true);
    return (frame) => {
      const arrive = (): void => replica.receive("client", frame, (own) => own.onClientFrame(connection, frame));
      const isTaken = isUp && up.send(process.nowUs, frame.length, arrive);
      if (isTaken) world.waste.onSent(name, replica.name, frame);
      return isTaken;
    };
  }
}

async function isAnswered(submission: Promise<unknown>): Promise<boolean> {
  try {
    await submission;
    return true;
  } catch (error) {
    if (error instanceof NarsesError && error.code === "OVERLOADED") return false;
    throw error;
  }
}
