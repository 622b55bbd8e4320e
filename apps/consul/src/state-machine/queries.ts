/** Stores prepared queries. Gateways execute them on their mirrors. */
import { defineTable, type AppReader, type OrderedReader } from "narses";
import { recordsUnder, type Registered } from "./catalog-records.ts";
import { partOf } from "./names.ts";
import type { OperationOf, QuerySpec } from "./operations.ts";
import { TOPIC, touch } from "./topics.ts";
import { checkQuota, checkSpecs, indexesAfter, refusal, save, type Work } from "./work.ts";

export type QueryRecord = Registered<QuerySpec>;

const QUERIES = "query/";
const queries = defineTable<QueryRecord>(QUERIES);
const idsByName = defineTable<string>("query-name/");

export const allQueries = (store: OrderedReader): Iterable<QueryRecord> => recordsUnder(store, QUERIES);
export const queryOf = (store: AppReader, id: string): QueryRecord | undefined => queries.get(store, partOf(id));

/** No name in DNS is longer, so a longer beginning of a name is not looked up. */
const TEMPLATE_NAME_LENGTH_MAX = 255;

const queryNamed = (store: AppReader, name: string): QueryRecord | undefined =>
  queryOf(store, idsByName.get(store, partOf(name)) ?? "");

/** A query without a name is found only by its id. A template without one answers for every name. */
const hasName = ({ name, isTemplate }: QuerySpec): boolean => name !== "" || isTemplate === true;

/** Finds a query by its id or its name, or else the template with the longest matching name. */
export function findQuery(store: AppReader, idOrName: string): QueryRecord | undefined {
  const exact = queryOf(store, idOrName) ?? queryNamed(store, idOrName);
  if (exact !== undefined) return exact;
  for (let length = Math.min(TEMPLATE_NAME_LENGTH_MAX, idOrName.length - 1); length >= 0; length--) {
    const query = queryNamed(store, idOrName.slice(0, length));
    if (query?.spec.isTemplate === true) return query;
  }
  return undefined;
}

export function putQuery(work: Work, { query: spec, isNew }: OperationOf<"put-query">): void {
  const { store } = work;
  checkQuota(work);
  checkSpecs(work, spec);
  const old = queryOf(store, spec.id);
  if (!isNew && old === undefined) throw refusal("FAILED", `Cannot modify non-existent prepared query: '${spec.id}'`);
  if (old !== undefined && hasName(old.spec)) idsByName.delete(store, partOf(old.spec.name));
  if (hasName(spec)) {
    if (((queryOf(store, spec.name) ?? queryNamed(store, spec.name))?.spec.id ?? spec.id) !== spec.id)
      throw refusal("FAILED", `name '${spec.name}' aliases an existing query name`);
    idsByName.put(store, partOf(spec.name), spec.id);
  }
  save(work, queries, partOf(spec.id), { spec, ...indexesAfter(work, old) });
  touch(work, TOPIC.queries);
}

export function deleteQuery(work: Work, id: string): void {
  const old = queryOf(work.store, id);
  if (old === undefined) throw refusal("FAILED", `Cannot modify non-existent prepared query: '${id}'`);
  if (hasName(old.spec)) idsByName.delete(work.store, partOf(old.spec.name));
  save(work, queries, partOf(id), undefined);
  touch(work, TOPIC.queries);
}
