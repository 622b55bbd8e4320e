/**
 * Simulates the one uplink of a machine, which its connections share in turns. Downlinks, loss and TCP's congestion
 * control are not modelled.
 */
import type { Scheduler } from "../base/scheduler.ts";

/** The size of a socket's buffer. A transport can neither see these bytes nor reorder them. */
export const SOCKET_BYTES: number = 256 << 10;
/** Framing, encryption and the headers of a packet add this much to each frame. */
export const OVERHEAD_BYTES = 90;
/** A turn lasts for this many bytes. On a fast link it lasts for `TURN_US`, which saves events. */
const TURN_BYTES = 8 << 10;
const TURN_US = 500;

interface Frame {
  bytesLeft: number;
  readonly arrive: () => void;
}

export class Uplink {
  /** The bandwidth in Mbit/s, which equals bits per microsecond. */
  mbit: number;
  readonly scheduler: Scheduler;
  /** The flows that have something to send, in the order of their turns. */
  private readonly turns = new Set<Flow>();
  private isBusy = false;

  constructor(scheduler: Scheduler, mbit: number) {
    this.scheduler = scheduler;
    this.mbit = mbit;
  }

  /** Returns the time for which these bytes occupy the link. */
  usFor(bytes: number): number {
    return (8 * bytes) / this.mbit;
  }

  requestTurn(flow: Flow): void {
    this.turns.add(flow);
    if (!this.isBusy) this.nextTurn();
  }

  private nextTurn(): void {
    const [flow] = this.turns;
    this.isBusy = flow !== undefined;
    if (flow === undefined) return;
    this.turns.delete(flow);
    const sent = flow.transmit(Math.max(TURN_BYTES, Math.floor((TURN_US * this.mbit) / 8)));
    this.scheduler.after(this.usFor(sent), () => this.nextTurn());
  }
}

/** One direction of a connection. A frame waits in the transport's queue, and then in the socket's buffer. */
export class Flow {
  private readonly uplink: Uplink;
  private readonly queueBytesMax: number;
  private readonly delayUs: () => number;
  private readonly urgent: Frame[] = [];
  private readonly bulk: Frame[] = [];
  private readonly socket: Frame[] = [];
  private socketBytes = 0;
  private unsentBytes = 0;
  private lastQueuedUs = -1;
  private lastArrivalUs = 0;

  constructor(uplink: Uplink, queueBytesMax: number, delayUs: () => number) {
    this.uplink = uplink;
    this.queueBytesMax = queueBytesMax;
    this.delayUs = delayUs;
  }

  /** The bytes that the transport knows to be waiting. */
  get queuedBytes(): number {
    return Math.max(0, this.unsentBytes - SOCKET_BYTES);
  }

  /** Sends a frame at `atUs`, when the sender has done the work before it. Returns false if the queue is full. */
  send(atUs: number, bytes: number, arrive: () => void, isBulk = false): boolean {
    if (this.queuedBytes + bytes > this.queueBytesMax) return false;
    const frame = { bytesLeft: bytes + OVERHEAD_BYTES, arrive };
    this.unsentBytes += frame.bytesLeft;
    this.inOrder(atUs, () => {
      (isBulk ? this.bulk : this.urgent).push(frame);
      this.fillSocket();
    });
    return true;
  }

  /** Loses the transport's queue. The receiver notices the end after the frames that are already in the socket. */
  close(atUs: number, notice: () => void): void {
    this.inOrder(atUs, () => {
      this.bulk.length = 0;
      this.urgent.length = 0;
      this.unsentBytes = this.socketBytes;
      this.send(atUs, 0, notice);
    });
  }

  /** Uses one turn on the uplink, and returns the number of bytes sent. */
  transmit(bytesMax: number): number {
    const { uplink, socket } = this;
    const { scheduler } = uplink;
    let sent = 0;
    for (let frame = socket[0]; frame !== undefined; frame = socket[0]) {
      const part = Math.min(frame.bytesLeft, bytesMax - sent);
      sent += part;
      frame.bytesLeft -= part;
      if (frame.bytesLeft > 0) break;
      socket.shift();
      const arrivalUs = Math.round(scheduler.now + uplink.usFor(sent) + this.delayUs());
      this.lastArrivalUs = Math.max(this.lastArrivalUs + 1, arrivalUs);
      scheduler.after(this.lastArrivalUs - scheduler.now, frame.arrive);
    }
    this.socketBytes -= sent;
    this.unsentBytes -= sent;
    this.fillSocket();
    return sent;
  }

  /** The scheduler shuffles the events of one microsecond, so each step gets a microsecond of its own. */
  private inOrder(atUs: number, step: () => void): void {
    const { scheduler } = this.uplink;
    this.lastQueuedUs = Math.max(this.lastQueuedUs + 1, atUs);
    scheduler.after(this.lastQueuedUs - scheduler.now, step);
  }

  private fillSocket(): void {
    while (this.socketBytes < SOCKET_BYTES) {
      const frame = this.urgent.shift() ?? this.bulk.shift();
      if (frame === undefined) break;
      this.socket.push(frame);
      this.socketBytes += frame.bytesLeft;
    }
    if (this.socket.length > 0) this.uplink.requestTurn(this);
  }
}
