/** Tests the option `filter`, and its limits. */
import { expect, test } from "vitest";
import { eventually } from "../../../../test/support/wait.ts";
import { Filter } from "../../src/filter/filter.ts";
import { SERVICE } from "../../src/filter/selectors.ts";
import { getFiltered, registerInstances, SELECTIONS, selectionsOf } from "../support/filters.ts";
import { startInProcess } from "../support/in-process.ts";

const REFUSED = expect.objectContaining({ status: 400 });

test("a filter selects what it selects in Consul, on each route that lists records", async () => {
  const api = await startInProcess();
  await registerInstances(api);
  expect(await selectionsOf(api)).toEqual(SELECTIONS);

  await api.put("agent/service/register", { Name: "local", Check: { TTL: "1h" } });
  for (const [path, filter, selected, others] of [
    ["catalog/nodes", 'Node == "host-a"', 1, 3],
    ["catalog/services", "ServiceName == web", 1, 2],
    ["catalog/service/web", "ServiceMeta.env == prod", 1, 2],
    ["catalog/node/host-a", "Port == 80", 1, 0],
    ["catalog/node-services/host-a", "Port == 80", 1, 0],
    ["health/checks/web", "v2 in ServiceTags", 1, 2],
    ["health/node/host-a", "Name == disk", 1, 1],
    ["health/state/passing", "ServiceName == web", 2, 4],
    ["agent/services", "Service == local", 1, 0],
    ["agent/checks", "Type == ttl", 1, 0],
    ["agent/members", "Tags.dc == dc1", 1, 0],
  ] as const) {
    const countOf = async (text: string) => {
      const { json } = await getFiltered(api, path, text);
      return Object.keys(json.Services ?? json).length;
    };
    expect([await countOf(filter), await countOf(`not ${filter}`)], path).toEqual([selected, others]);
  }
  expect(await getFiltered(api, "health/node/none", "Unknown == 1")).toEqual(REFUSED);
});

test("a blocking query with a filter wakes only for the records that it selects", async () => {
  const api = await startInProcess();
  const { index } = await api.get("catalog/service/web");
  const waiting = getFiltered(api, "catalog/service/web", "ServiceID == c", `&index=${index}`);
  await eventually(async () => expect(await api.waitingQueries()).toBe(1));
  await registerInstances(api);
  expect((await waiting).json).toMatchObject([{ ServiceID: "c" }]);
});

test.each([
  ["length", `ID == ${"a".repeat(4_096)}`],
  ["parentheses", `${"(".repeat(33)}ID == a${")".repeat(33)}`],
  ["negations", `${"not ".repeat(33)}ID == a`],
  ["repeated groups", "ID matches `(a?b?c?){1000}`"],
  ["patterns together", "ID matches `a{600}` or ID matches `b{600}`"],
  ["Unicode classes", `ID matches \`${"\\pL".repeat(20)}\``],
  ["wide ranges that ignore case", `ID matches \`(?i)${"[B-\\x{1e942}]".repeat(4)}\``],
])("a filter is refused for its %s", (_, text) => {
  expect(() => new Filter(text, SERVICE)).toThrow(REFUSED);
});

test("the code of a character does not count as a repetition", () => {
  expect(new Filter("ID matches `\\x{2013}`", SERVICE).select({ ID: "a–b" })).toEqual({ ID: "a–b" });
});

test("a pattern never backtracks, and the work on one record and on all is limited", () => {
  const nested = new Filter("ID matches `^(a+)+$`", SERVICE);
  expect(nested.select({ ID: `${"a".repeat(5_000)}!` })).toBeUndefined();
  const large = new Filter("ID matches `x[ab]{500}`", SERVICE);
  expect(() => large.select({ ID: "a".repeat(2_000) })).toThrow(REFUSED);
  const selectHundred = () => Array.from({ length: 100 }, () => large.select({ ID: "a".repeat(1_000) }));
  selectHundred();
  expect(selectHundred).toThrow(REFUSED);
});
