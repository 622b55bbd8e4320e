/** What the handler of an HTTP endpoint receives and returns. */
import type { AnswerBuilder } from "@narses/coordination/gateway";
import type { Agent } from "../agent/agent.ts";
import { Filter } from "../filter/filter.ts";
import type { FieldType } from "../filter/selectors.ts";
import { badRequest } from "../protocol/errors.ts";
import { Fields, parseJson } from "../protocol/fields.ts";
import type { Datacenter } from "../service/datacenter.ts";
import type { Datacenters } from "../service/datacenters.ts";
import type { Pairs } from "../state-machine/operations.ts";

export const JSON_TYPE = "application/json";

export interface Gateway {
  readonly datacenters: Datacenters;
  readonly agent: Agent;
  /** The port of HTTP, and the HOST:PORT of DNS if that is on. */
  readonly port: number;
  readonly dnsAddress: string | undefined;
}

export interface Call {
  readonly gateway: Gateway;
  /** The decoded path, and its part after that of the route. */
  readonly path: string;
  readonly rest: string;
  readonly query: URLSearchParams;
  readonly body: Buffer;
  /** Counts the memory of the answer until it is sent. */
  readonly answer: AnswerBuilder;
  /** @throws ConsulError with status 403 if the client's token may only read. */
  requireWriter(): void;
  /** Calls the listener when the answer has been sent, or the client has gone. */
  onClose(listener: () => void): void;
}

export interface Reply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array;
}

export type Handler = (call: Call) => Reply | Promise<Reply>;

/** A path that ends with a slash is a prefix. Every method but GET needs the right to write, unless `mayOnlyRead`. */
export type Routes = Readonly<
  Record<
    string,
    Partial<Readonly<Record<"GET" | "PUT" | "POST" | "DELETE", Handler>>> & {
      readonly mayOnlyRead?: true;
      readonly hasFilter?: true;
    }
  >
>;

export const EMPTY: Reply = { status: 200, headers: {}, body: "" };

export const jsonText = (body: Reply["body"], status = 200): Reply => ({
  status,
  headers: { "content-type": JSON_TYPE },
  body,
});
export const json = (value: unknown): Reply => jsonText(JSON.stringify(value));

export const datacenterOf = ({ gateway, query }: Call, inBody = ""): Datacenter =>
  gateway.datacenters.get(inBody || (query.get("dc") ?? ""));

export const readBody = <T>({ body }: Call, read: (fields: Fields) => T): T =>
  Fields.read(parseJson(body.toString()), read);

/** Returns the rest of the path, which must name something. */
export function subjectOf({ rest }: Call, what: string): string {
  if (rest === "") throw badRequest(`Missing ${what}`);
  return rest;
}

/** Reads a switch that takes a value, as Go's ParseBool does. Without a value it is on. */
export function switchOf({ query }: Call, name: string): boolean {
  const value = query.get(name) ?? "false";
  if (/^(?:1|t|true|)$/i.test(value)) return true;
  if (/^(?:0|f|false)$/i.test(value)) return false;
  throw badRequest(`Invalid value for ?${name}`);
}

/** Splits KEY:VALUE at the first colon. */
export function splitPair(text: string): readonly [string, string] {
  const [key = "", ...rest] = text.split(":");
  return [key, rest.join(":")];
}

export const nodeMetaOf = ({ query }: Call): Pairs => query.getAll("node-meta").map(splitPair);

/** Only a route with `hasFilter` gets calls with this option. */
export const filterOf = ({ query }: Call, type: FieldType): Filter => new Filter(query.get("filter") ?? "", type);
