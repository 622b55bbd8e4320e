/** Describes an application and its operations. Each operation depends only on its number, so all runs get the same. */
import { createHash } from "node:crypto";
import { toHex, type Parameters, type SigningKey, type StateMachine } from "@narses/core";
import { signingKeyFromSeed } from "@narses/crypto";

/** Old records with which a state begins, as if a long history had left them. */
export interface Filler {
  readonly count: number;
  key(index: number): string;
  value(index: number): unknown;
}

export interface Load {
  readonly app: StateMachine;
  readonly appVersion?: number;
  /** These replace the defaults of a new cluster. */
  readonly parameters: Partial<Parameters>;
  readonly genesis?: unknown;
  /** The operations with which each client prepares the state. They are not measured. */
  readonly opening: readonly (readonly unknown[])[];
  /** Returns a measured operation of the first client. */
  operation(index: number): unknown;
  readonly filler: Filler;
}

/** Returns bytes that no storage engine can compress. */
export const noise = (seed: number | string, outputLength: number): Buffer =>
  createHash("shake128", { outputLength }).update(String(seed)).digest();

export const keyOfClient = (client: number): SigningKey => signingKeyFromSeed(noise(`client ${client}`, 32));
export const hexOfClient = (client: number): string => toHex(keyOfClient(client).publicKey);
