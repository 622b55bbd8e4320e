/** A small catalog, and filters with the instances that they select. A long test confirms them with a real Consul. */
import type { Api } from "./api.ts";

export async function registerInstances(api: Api): Promise<void> {
  const services = [
    { ID: "a", Port: 80, Tags: ["v1", "primary"], Meta: { env: "prod", "a-b": 'say "x"' }, EnableTagOverride: true },
    { ID: "b", Port: 81, Tags: ["v2"], Meta: { env: "test" }, TaggedAddresses: { wan: { Address: "b", Port: 9 } } },
    { ID: "c" },
  ];
  for (const service of services) {
    const Checks = [
      { Name: "disk", Status: "passing" },
      { Name: "own", ServiceID: service.ID, Status: service.ID === "b" ? "critical" : "passing" },
    ];
    const Service = { Service: "web", ...service };
    await api.put("catalog/register", { Node: `host-${service.ID}`, Address: "127.1.0.1", Service, Checks });
  }
}

export const SELECTIONS: Readonly<Record<string, string>> = {
  "Service.Port==80": "a",
  'Service.Port != "80"': "bc",
  "Service.EnableTagOverride == true": "a",
  "v1 in Service.Tags": "a",
  "V1 in Service.Tags": "",
  '"v1" not in Service.Tags': "bc",
  "Service.Tags contains `v2`": "b",
  "Service.Tags is empty": "c",
  "Service.Meta is not empty": "ab",
  "env in Service.Meta": "ab",
  "constructor in Service.Meta or x in Service.Meta.constructor": "",
  "Service.Meta.env != prod": "bc",
  'Service.Meta.env == ""': "",
  'Service.Meta["a-b"] == `say "x"`': "a",
  "Service.Meta.env not contains ro": "bc",
  'Service.Meta.env matches "^p"': "ac",
  'Service.Meta.env not matches "^p"': "bc",
  'Node.Node matches "(?i)^HOST\\\\-[[:alpha:]]{1,3}$"': "abc",
  "Service.TaggedAddresses.wan.Port == 9": "b",
  'Service.Kind == "" and Service.Connect.Native == false': "abc",
  "Checks.Status == passing": "abc",
  "Checks.Status != passing": "b",
  "not Checks.Status == critical": "ac",
  "Service.ID == a or Service.ID == b and Service.Port == 81": "ab",
  "(Service.ID == a or Service.ID == b) and not (Service.Port == 80)": "b",
  "Service.port == 80": "refused",
  "Service.Port == eighty": "refused",
  "Service.Tags == v1": "refused",
  "Service.ID is empty": "refused",
  "Service.ID == a b": "refused",
  'Service.ID == "a': "refused",
  "(Service.ID == a": "refused",
  "Service.ID matches `(?=a)`": "refused",
};

export const getFiltered = (api: Api, path: string, filter: string, more = "") =>
  api.get(`${path}?filter=${encodeURIComponent(filter)}${more}`);

export async function selectionsOf(api: Api): Promise<Record<string, string>> {
  const selections: Record<string, string> = {};
  for (const filter of Object.keys(SELECTIONS)) {
    const { json } = await getFiltered(api, "health/service/web", filter);
    selections[filter] = json?.map(({ Service }: { Service: { ID: string } }) => Service.ID).join("") ?? "refused";
  }
  return selections;
}
