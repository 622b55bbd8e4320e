/** Reads the parts of a registration that the agent's endpoints, the catalog's and settings files share. */
import { STATUSES, type Pairs, type ServiceSpec, type Status } from "../state-machine/operations.ts";
import { badRequest, unsupported } from "./errors.ts";
import { Fields } from "./fields.ts";

/** The most bytes of one service, check, node, session or prepared query, as JSON. A larger one gets status 400. */
const RECORD_BYTES_MAX: number = 48 << 10;
/** The most characters of a check's output that are kept, as in Consul. */
export const OUTPUT_LENGTH_MAX = 4_096;
const META_PAIRS_MAX = 64;

export function checkSize<T>(what: string, record: T): T {
  const bytes = Buffer.byteLength(JSON.stringify(record));
  if (bytes > RECORD_BYTES_MAX) throw badRequest(`the ${what} has ${bytes} bytes, and the most is ${RECORD_BYTES_MAX}`);
  return record;
}

/** The cut never falls inside a character. */
export const cutOutput = (output: string): string => output.slice(0, OUTPUT_LENGTH_MAX).replace(/\p{Surrogate}$/u, "");

export function statusOf(text: string): Status | undefined {
  return STATUSES.find((status) => status === text);
}

/** A new check is critical unless its registration says otherwise. */
export function readStatus(fields: Fields): Status {
  const status = statusOf(fields.text("Status") || "critical");
  if (status === undefined) throw badRequest("Status for checks must 'passing', 'warning', 'critical'");
  return status;
}

function problemOfMeta(key: string, value: string): string | undefined {
  if (!/^[\w-]{1,128}$/.test(key)) return "Key must have 1 to 128 letters, digits, underscores or dashes";
  return value.length > 512 ? "Value is too long (limit: 512 characters)" : undefined;
}

export function checkMeta(meta: Pairs): Pairs {
  if (meta.length > META_PAIRS_MAX) throw badRequest(`Invalid Meta: it has more than ${META_PAIRS_MAX} pairs`);
  for (const [key, value] of meta) {
    const problem = problemOfMeta(key, value);
    if (problem !== undefined) throw badRequest(`Invalid Meta: Couldn't load metadata pair ('${key}'): ${problem}`);
  }
  return meta;
}

function readWeights(fields: Fields): ServiceSpec["weights"] {
  const passing = fields.integer("Passing", 65_535);
  if (passing === 0) throw badRequest("Invalid Weights: Passing must be greater than 0");
  return [passing, fields.integer("Warning", 65_535)];
}

const readTaggedAddress = (fields: Fields): readonly [string, number] => [
  fields.text("Address"),
  fields.integer("Port", 65_535),
];

/** The agent calls the service's name `Name`, and the catalog calls it `Service`. */
export function readService(fields: Fields, nameField: "Name" | "Service"): ServiceSpec {
  if (["Kind", "Connect", "Proxy"].some((name) => fields.isSet(name)) || fields.hasInside("Connect", "SidecarService"))
    throw unsupported("the service mesh", "leave out the fields Kind, Connect and Proxy");
  const name = fields.text(nameField);
  if (name === "") throw badRequest("Missing service name");
  const address = fields.text("Address");
  if (["0.0.0.0", "::", "[::]"].includes(address)) throw badRequest("Invalid service address");
  return checkSize("service", {
    id: fields.text("ID") || name,
    name,
    tags: fields.texts("Tags"),
    address,
    port: fields.integer("Port", 65_535),
    taggedAddresses: fields.map("TaggedAddresses", (value, path) => Fields.read(value, readTaggedAddress, `${path}.`)),
    meta: checkMeta(fields.pairs("Meta")),
    weights: fields.object("Weights", readWeights) ?? [1, 1],
    enableTagOverride: fields.flag("EnableTagOverride"),
  });
}
