/** Stores prepared queries. Gateways execute them on their mirrors. */
import { defineTable, type AppReader, type Table } from "narses";
import type { Registered } from "./catalog-records.ts";
import { partOf } from "./names.ts";
import type { OperationOf, QuerySpec } from "./operations.ts";
import { TOPIC, touch } from "./topics.ts";
import { checkQuota, indexesAfter, refusal, save, type Work } from "./work.ts";

export type QueryRecord = Registered<QuerySpec>;

export const queries: Table<QueryRecord> = defineTable("query/");
const idsByName = defineTable<string>("query-name/");

export const queryOf = (store: AppReader, id: string): QueryRecord | undefined => queries.get(store, partOf(id));

/** Finds a query by its id, or else by its name. */
export const findQuery = (store: AppReader, idOrName: string): QueryRecord | undefined =>
  queryOf(store, idOrName) ?? queryOf(store, idsByName.get(store, partOf(idOrName)) ?? "");

export function putQuery(work: Work, { query: spec, isNew }: OperationOf<"put-query">): void {
  const { store } = work;
  checkQuota(work);
  const old = queryOf(store, spec.id);
  if (!isNew && old === undefined) throw refusal("FAILED", `Cannot modify non-existent prepared query: '${spec.id}'`);
  if (old !== undefined) idsByName.delete(store, partOf(old.spec.name));
  if (spec.name !== "") {
    if ((findQuery(store, spec.name)?.spec.id ?? spec.id) !== spec.id)
      throw refusal("FAILED", `name '${spec.name}' aliases an existing query name`);
    idsByName.put(store, partOf(spec.name), spec.id);
  }
  save(work, queries, partOf(spec.id), { spec, ...indexesAfter(work, old) });
  touch(work, TOPIC.queries);
}

export function deleteQuery(work: Work, id: string): void {
  const old = queryOf(work.store, id);
  if (old === undefined) throw refusal("FAILED", `Cannot modify non-existent prepared query: '${id}'`);
  idsByName.delete(work.store, partOf(old.spec.name));
  save(work, queries, partOf(id), undefined);
  touch(work, TOPIC.queries);
}
