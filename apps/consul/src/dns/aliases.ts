/** Adds the addresses of host names under "consul" to an answer, because most clients do not ask for them again. */
import type { Answer } from "dns-packet";
import { fold } from "../state-machine/names.ts";
import { DOMAIN, isAddress, type Asked, type Item, type Resolve } from "./records.ts";

/** The most aliases in a row that a DNS answer follows, as in Consul. The client must follow the rest. */
const ALIAS_DEPTH_MAX = 3;
/** The most services and queries that one DNS question looks up as aliases. The client must look up the rest. */
const ALIAS_LOOKUPS_MAX = 8;
/** The most records that a DNS answer gives for one alias. Further ones are left out. */
const ALIAS_RECORDS_MAX = 8;

/** Looking up such a name reads at most one record. */
const SINGLE_HOST = /\.(?:node|addr)\.(?:(?!service\.|query\.)[^.]+\.)?consul$/;

/** `resolve` must not follow aliases itself. */
export async function* withAliases(asked: Asked, items: Iterable<Item>, resolve: Resolve): AsyncGenerator<Item> {
  let lookups = 0;

  async function follow(target: string, type: string, visited: readonly string[]): Promise<Answer[]> {
    const name = fold(target).replace(/\.$/, "");
    if (!name.endsWith(`.${DOMAIN}`) || visited.includes(name) || visited.length > ALIAS_DEPTH_MAX) return [];
    if (!SINGLE_HOST.test(name) && ++lookups > ALIAS_LOOKUPS_MAX) return [];
    const found = await resolve({ name: target.replace(/\.$/, ""), type, ttl: asked.ttl });
    const records: Answer[] = [];
    for await (const { answer } of typeof found === "string" ? [] : found) {
      if (answer.type === "CNAME") return [answer, ...(await follow(answer.data, type, [...visited, name]))];
      if (!isAddress(answer) || records.length === ALIAS_RECORDS_MAX) break;
      records.push(answer);
    }
    return records;
  }

  const start = [fold(asked.name)];
  for (const item of items) {
    const { answer, additionals } = item;
    if (answer.type === "SRV" && !additionals.some(isAddress)) {
      yield { answer, additionals: [...(await follow(answer.data.target, "ANY", start)), ...additionals] };
      continue;
    }
    yield item;
    if (answer.type !== "CNAME") continue;
    for (const record of await follow(answer.data, asked.type, start)) yield { answer: record, additionals: [] };
  }
}
