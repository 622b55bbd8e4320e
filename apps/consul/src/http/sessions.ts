/** The endpoints under /v1/session/. */
import { randomUUID } from "node:crypto";
import { NS_PER_MS, parseDuration } from "../protocol/durations.ts";
import { badRequest, ConsulError } from "../protocol/errors.ts";
import { Fields, undecodable } from "../protocol/fields.ts";
import { checkSize } from "../protocol/registrations.ts";
import { sessionShape } from "../protocol/shapes.ts";
import { HEARTBEAT_CHECK } from "../state-machine/catalog-records.ts";
import { fold } from "../state-machine/names.ts";
import { CHECKS_MAX, type SessionSpec } from "../state-machine/operations.ts";
import { cutOf, sessionOf, storedSessions, type Session } from "../state-machine/session-records.ts";
import { TOPIC } from "../state-machine/topics.ts";
import { datacenterOf, json, readBody, subjectOf, type Call, type Reply, type Routes } from "./call.ts";
import { listOf } from "./json-steps.ts";
import { sessionFrom } from "./kv.ts";
import { answerTopic } from "./reads.ts";

const SECOND_NS = 1e9;
const LOCK_DELAY_NS_DEFAULT = 15 * SECOND_NS;
const TTL_NS_RANGE = [10 * SECOND_NS, 86_400 * SECOND_NS] as const;

/** Consul takes a small number as seconds, because early clients sent those. */
const lockDelayOf = (value: number): number => Math.round(value < 1_000 ? value * SECOND_NS : value);

function ttlMsOf(ttl: string): number {
  const ns = ttl === "" ? 0 : parseDuration(ttl);
  if (ns === undefined)
    throw new ConsulError(500, `Session TTL '${ttl}' invalid: time: invalid duration ${JSON.stringify(ttl)}`);
  if (ns !== 0 && (ns < TTL_NS_RANGE[0] || ns > TTL_NS_RANGE[1]))
    throw new ConsulError(500, `Invalid Session TTL '${ns}', must be between [10s=24h0m0s]`);
  return Math.ceil(ns / NS_PER_MS);
}

function readServiceCheck(fields: Fields): string {
  if (fields.text("Namespace").replace("default", "") !== "") throw undecodable("a check cannot have a Namespace");
  return fields.text("ID");
}

function readSession(fields: Fields, ownNode: string): SessionSpec {
  fields.ignore("ID", "CreateIndex", "ModifyIndex");
  const behavior = fields.text("Behavior") || "release";
  if (behavior !== "release" && behavior !== "delete")
    throw new ConsulError(500, `Invalid Behavior setting '${behavior}'`);
  const checks = fields.texts("Checks");
  // An empty list of checks removes the default one. A list that is left out or not empty keeps it.
  const defaults = fields.has("Checks") && checks.length === 0 ? [] : [HEARTBEAT_CHECK];
  const nodeChecks = fields.has("NodeChecks") ? fields.texts("NodeChecks") : defaults;
  const serviceChecks = fields.objects("ServiceChecks", readServiceCheck);
  if (checks.length + nodeChecks.length + serviceChecks.length > CHECKS_MAX)
    throw badRequest(`a session has at most ${CHECKS_MAX} checks`);
  const ttl = fields.text("TTL");
  return checkSize("session", {
    id: randomUUID(),
    name: fields.text("Name"),
    node: fields.text("Node") || ownNode,
    behavior,
    ttl,
    ttlMs: ttlMsOf(ttl),
    lockDelayNs: Math.min(Number.MAX_SAFE_INTEGER, fields.duration("LockDelay", lockDelayOf) ?? LOCK_DELAY_NS_DEFAULT),
    checks,
    nodeChecks,
    serviceChecks,
  });
}

async function create(call: Call): Promise<Reply> {
  const read = (fields: Fields): SessionSpec => readSession(fields, call.gateway.agent.node.name);
  const session = call.body.length === 0 ? Fields.read(null, read) : readBody(call, read);
  await datacenterOf(call).submit({ type: "create-session", session, sentAt: Date.now() });
  return json({ ID: session.id });
}

const idOf = (call: Call): string => sessionFrom(subjectOf(call, "session"));

async function destroy(call: Call): Promise<Reply> {
  return json(await datacenterOf(call).submit({ type: "destroy-session", id: idOf(call) }));
}

async function renew(call: Call): Promise<Reply> {
  const [datacenter, id] = [datacenterOf(call), idOf(call)];
  const session = (await datacenter.renew(id)) ? datacenter.read((view) => sessionOf(view, id)) : undefined;
  if (session === undefined) throw new ConsulError(404, `Session id '${id}' not found`);
  return json([sessionShape(session)]);
}

const list = (call: Call, selects: (session: Session) => boolean): Promise<Reply> =>
  answerTopic(call, TOPIC.sessions, (view) =>
    listOf(storedSessions(view.store), (session) =>
      selects(session) && !cutOf(view, session) ? sessionShape(session) : undefined,
    ),
  );

function info(call: Call): Promise<Reply> {
  const id = idOf(call);
  return answerTopic(call, TOPIC.sessions, (view) => listOf([sessionOf(view, id) ?? []].flat(), sessionShape));
}

function ofNode(call: Call): Promise<Reply> {
  const node = fold(subjectOf(call, "node name"));
  return list(call, ({ spec }) => fold(spec.node) === node);
}

export const SESSION_ROUTES: Routes = {
  "/v1/session/create": { PUT: create },
  "/v1/session/destroy/": { PUT: destroy },
  "/v1/session/renew/": { PUT: renew },
  "/v1/session/info/": { GET: info },
  "/v1/session/node/": { GET: ofNode },
  "/v1/session/list": { GET: (call) => list(call, () => true) },
};
