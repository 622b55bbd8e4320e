/** Executes prepared queries. One that finds no healthy instance fails over to other datacenters. */
import { NarsesError } from "narses";
import type { Instance } from "../protocol/shapes.ts";
import { fold } from "../state-machine/names.ts";
import type { QuerySpec } from "../state-machine/operations.ts";
import { findQuery } from "../state-machine/queries.ts";
import type { Datacenter } from "./datacenter.ts";
import type { Datacenters } from "./datacenters.ts";
import { hasPairs, healthOf, shuffled, tagsOf } from "./instances.ts";

export interface Execution {
  readonly query: QuerySpec;
  /** The datacenter of the instances. Without any, it is the last one that answered. */
  readonly datacenter: string;
  readonly instances: readonly Instance[];
  /** The number of other datacenters that were tried. */
  readonly failovers: number;
}

/** The variables that the service and the tags of a template may hold. */
export const TEMPLATE_VARIABLE: RegExp = /\$\{name\.(full|prefix|suffix)\}/g;

/** The most characters that the variables of a template fill in together. A query with more gets status 500. */
const FILLED_LENGTH_MAX = 65_536;

/** Fills in the variables of a template for the name under which it was asked. */
export function render(query: QuerySpec, full: string): QuerySpec {
  if (query.isTemplate !== true) return query;
  const values = { full, prefix: query.name, suffix: full.slice(query.name.length) };
  let room = FILLED_LENGTH_MAX;
  const fill = (text: string): string =>
    text.replace(TEMPLATE_VARIABLE, (_, name: keyof typeof values) => {
      room -= values[name].length;
      if (room >= 0) return values[name];
      throw new NarsesError(
        "REQUEST_TOO_LARGE",
        `a template's variables may fill in ${FILLED_LENGTH_MAX} characters; use a shorter name`,
      );
    });
  return { ...query, service: fill(query.service), tags: query.tags.map(fill) };
}

function matches(query: QuerySpec, instance: Instance): boolean {
  const hasTag = tagsOf(instance);
  const health = healthOf(instance, query.ignoredChecks);
  return (
    (query.onlyPassing ? health === "passing" : health !== "critical") &&
    query.tags.every((tag) => (tag.startsWith("!") ? !hasTag(tag.slice(1)) : hasTag(tag))) &&
    hasPairs(instance.node.spec.meta, query.nodeMeta) &&
    hasPairs(instance.service.spec.meta, query.serviceMeta)
  );
}

async function instancesIn(datacenter: Datacenter, query: QuerySpec): Promise<Instance[]> {
  const selects = (instance: Instance): boolean => matches(query, instance);
  return shuffled(await datacenter.readInTurns((view) => datacenter.instancesOf(view, query.service, selects)));
}

/** The gateway measures no distances, so the "nearest" datacenters are the first ones in its options. */
function failoverOrder(all: Datacenters, home: Datacenter, { nearestN, datacenters }: QuerySpec): Set<string> {
  const others = [all.local.name, ...all.others].filter((name) => name !== home.name);
  return new Set([...others.slice(0, nearestN), ...datacenters.map(fold).filter((name) => others.includes(name))]);
}

/** Returns undefined if the datacenter does not answer in time. */
async function askOther(other: Datacenter, query: QuerySpec, allowsStale: boolean): Promise<Instance[] | undefined> {
  try {
    if (!allowsStale) await other.sync();
    return await instancesIn(other, query);
  } catch (error) {
    if (error instanceof NarsesError) return undefined;
    throw error;
  }
}

/** Returns undefined if `home` has no such query. Unless `allowsStale` is set, the caller must have synced `home`. */
export async function execute(
  all: Datacenters,
  home: Datacenter,
  idOrName: string,
  allowsStale: boolean,
): Promise<Execution | undefined> {
  const stored = home.read(({ store }) => findQuery(store, idOrName))?.spec;
  if (stored === undefined) return undefined;
  const query = render(stored, fold(idOrName) === stored.id ? stored.name : idOrName);
  let found = { datacenter: home.name, instances: await instancesIn(home, query) };
  let failovers = 0;
  for (const name of failoverOrder(all, home, query)) {
    if (found.instances.length > 0) break;
    failovers++;
    const other = all.find(name);
    const instances = other && (await askOther(other, query, allowsStale));
    if (instances !== undefined) found = { datacenter: name, instances };
  }
  return { query, ...found, failovers };
}
