/** The gateway in its role as an agent. It holds the services and checks of its own node, and runs those checks. */
import type { Logger } from "narses";
import { badRequest, ConsulError } from "../protocol/errors.ts";
import type { Datacenter } from "../service/datacenter.ts";
import { checkOf, HEARTBEAT_CHECK } from "../state-machine/catalog-records.ts";
import { NODE_ITEMS_MAX } from "../state-machine/catalog.ts";
import { fold } from "../state-machine/names.ts";
import { CHECKS_MAX, type CheckSpec, type NodeSpec, type ServiceSpec } from "../state-machine/operations.ts";
import type { CheckDefinition, Definitions } from "./definitions.ts";
import type { Holdings } from "./differences.ts";
import { loadRegistrations, saveRegistrations } from "./files.ts";
import type { Finding } from "./probes.ts";
import { Publisher } from "./publisher.ts";
import { RunningCheck } from "./running-check.ts";

export interface AgentOptions {
  readonly datacenter: Datacenter;
  readonly node: NodeSpec;
  /** The service that stands for the gateway itself. Only the catalog lists it. */
  readonly self: ServiceSpec;
  /** What the settings files define. */
  readonly settings: Definitions;
  readonly home: string;
  readonly logger: Logger;
}

const unknown = (kind: "service" | "check", id: string): ConsulError =>
  new ConsulError(
    404,
    `Unknown ${kind} ID ${JSON.stringify(id)}. Ensure that the ${kind} ID is passed, not the ${kind} name.`,
  );

const firstFinding = ({ status }: CheckDefinition): Finding => ({ status, output: "" });

export class Agent {
  readonly node: NodeSpec;
  readonly #options: AgentOptions;
  readonly #publisher: Publisher;
  /** Both are keyed by the folded id. */
  readonly #services = new Map<string, ServiceSpec>();
  readonly #checks = new Map<string, RunningCheck>();
  readonly #unpublished = new Set<ServiceSpec>();

  private constructor(options: AgentOptions) {
    const { datacenter, node, self, logger } = options;
    this.node = node;
    this.#options = options;
    const holdings = (): Holdings => ({
      unpublished: this.#unpublished,
      services: [self, ...this.services],
      checks: this.#checkSpecs("published"),
    });
    this.#publisher = new Publisher(datacenter, node, holdings, logger);
  }

  /** Resolves once the catalog lists the node as alive. */
  static async start(options: AgentOptions): Promise<Agent> {
    const agent = new Agent(options);
    try {
      agent.#restore(loadRegistrations(options.home), options.settings);
      await agent.#publisher.start();
      return agent;
    } catch (error) {
      agent.close();
      throw error;
    }
  }

  get services(): ServiceSpec[] {
    return [...this.#services.values()];
  }

  get checks(): CheckSpec[] {
    return this.#checkSpecs("current");
  }

  serviceOf(id: string): ServiceSpec {
    const service = this.#services.get(fold(id));
    if (service === undefined) throw unknown("service", id);
    return service;
  }

  /** A check that exists already keeps its status. With `replacesChecks`, the services lose their other checks. */
  register(definitions: Definitions, replacesChecks = false): Promise<void> {
    const replaced = replacesChecks ? definitions.services.flatMap(({ id }) => this.#checksOf(id)) : [];
    const leaving = replaced.filter((id) => !definitions.checks.some((check) => fold(check.id) === id));
    this.#checkRoom(definitions, leaving);
    for (const id of leaving) this.#removeCheck(id);
    for (const service of definitions.services) {
      this.#unpublished.delete(this.#services.get(fold(service.id)) as ServiceSpec);
      this.#unpublished.add(service);
    }
    this.#add(definitions, (check) => this.#checks.get(fold(check.id))?.current ?? firstFinding(check));
    return this.#commit();
  }

  deregisterService(id: string): Promise<void> {
    this.#unpublished.delete(this.serviceOf(id));
    for (const check of this.#checksOf(id)) this.#removeCheck(check);
    this.#services.delete(fold(id));
    return this.#commit();
  }

  deregisterCheck(id: string): Promise<void> {
    if (!this.#removeCheck(fold(id))) throw unknown("check", id);
    return this.#commit();
  }

  /** Takes an application's report for a TTL check. */
  async report(id: string, finding: Finding): Promise<void> {
    const check = this.#checks.get(fold(id));
    if (check === undefined) throw unknown("check", id);
    if (check.definition.probe.type !== "ttl")
      throw new ConsulError(500, `CheckID ${JSON.stringify(id)} does not have associated TTL`);
    if (check.report(finding)) await this.#publisher.publish();
  }

  /** Maintenance is a check that is always critical. The empty id means the whole node, and no reason ends it. */
  async setMaintenance(serviceId: string, reason: string | undefined): Promise<void> {
    const subject = serviceId === "" ? "node" : "service";
    const id = serviceId === "" ? "_node_maintenance" : `_service_maintenance:${this.serviceOf(serviceId).id}`;
    if (this.#checks.has(fold(id)) === (reason !== undefined)) return;
    if (reason === undefined) return this.deregisterCheck(id);
    const check: CheckDefinition = {
      id,
      name: `${serviceId === "" ? "Node" : "Service"} Maintenance Mode`,
      serviceId,
      notes:
        reason ||
        `Maintenance mode is enabled for this ${subject}, but no reason was provided. This is a default message.`,
      status: "critical",
      probe: { type: "maintenance" },
      deregisterAfterMs: 0,
    };
    return this.register({ services: [], checks: [check] });
  }

  close(): void {
    this.#publisher.close();
    for (const check of this.#checks.values()) check.stop();
  }

  #checkSpecs(which: "current" | "published"): CheckSpec[] {
    return Array.from(this.#checks.values(), (check) => check.spec(which));
  }

  #checksOf(serviceId: string): string[] {
    const own = [...this.#checks].filter(([, { definition }]) => fold(definition.serviceId) === fold(serviceId));
    return own.map(([id]) => id);
  }

  /** The gateway's own service and its heartbeat check take one place each. */
  #checkRoom({ services, checks }: Definitions, leaving: readonly string[]): void {
    const serviceIds = new Set([...this.#services.keys(), ...services.map(({ id }) => fold(id))]);
    const owners = new Map(Array.from(this.#checks, ([id, { definition }]) => [id, fold(definition.serviceId)]));
    for (const id of leaving) owners.delete(id);
    for (const { id, serviceId } of checks) owners.set(fold(id), fold(serviceId));
    if (serviceIds.size + owners.size + 2 > NODE_ITEMS_MAX)
      throw badRequest(`a node has at most ${NODE_ITEMS_MAX} services and checks together`);
    for (const owner of new Set(checks.map(({ serviceId }) => fold(serviceId)))) {
      if (owner !== "" && !serviceIds.has(owner))
        throw new ConsulError(404, `ServiceID ${JSON.stringify(owner)} does not exist`);
      const count = [...owners.values()].filter((other) => other === owner).length + Number(owner === "");
      if (count > CHECKS_MAX) throw badRequest(`a service or a node has at most ${CHECKS_MAX} checks`);
    }
  }

  #add({ services, checks }: Definitions, startOf: (check: CheckDefinition) => Finding): void {
    for (const service of services) this.#services.set(fold(service.id), service);
    for (const definition of checks) {
      const start = startOf(definition);
      this.#removeCheck(fold(definition.id));
      const check = new RunningCheck(definition, start, {
        onChange: () => this.#publisher.publishLater(),
        onAbandoned: (serviceId) => void this.#abandon(serviceId),
      });
      this.#checks.set(fold(definition.id), check);
    }
  }

  #removeCheck(id: string): boolean {
    this.#checks.get(id)?.stop();
    return this.#checks.delete(id);
  }

  async #abandon(service: string): Promise<void> {
    const { logger } = this.#options;
    logger.info({ service }, "the gateway removes a service that has been critical for too long");
    try {
      await this.deregisterService(service);
    } catch (error) {
      logger.error({ service }, (error as Error).message);
    }
  }

  /** After a short restart, the checks keep their statuses. If the node was found dead, they start anew. */
  #restore(remembered: Definitions, settings: Definitions): void {
    const { datacenter, node } = this.#options;
    const listed = (id: string): Finding | undefined =>
      datacenter.read(({ store }) => checkOf(store, node.name, id)?.spec);
    const wasAlive = listed(HEARTBEAT_CHECK)?.status === "passing";
    const startOf = (check: CheckDefinition): Finding => (wasAlive && listed(check.id)) || firstFinding(check);
    const known = new Set(["", ...[...remembered.services, ...settings.services].map(({ id }) => fold(id))]);
    this.#add(
      { ...remembered, checks: remembered.checks.filter(({ serviceId }) => known.has(fold(serviceId))) },
      startOf,
    );
    this.#checkRoom(settings, []);
    this.#add(settings, startOf);
  }

  /** What the settings files define is not remembered, so that it goes when the operator removes it from there. */
  #commit(): Promise<void> {
    const { home, settings } = this.#options;
    const checks = Array.from(this.#checks.values(), ({ definition }) => definition);
    this.#publisher.publishLater();
    saveRegistrations(home, {
      services: this.services.filter((service) => !settings.services.includes(service)),
      checks: checks.filter((check) => !settings.checks.includes(check)),
    });
    return this.#publisher.publish();
  }
}
