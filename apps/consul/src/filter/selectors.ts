/** The fields that a filter can select in each kind of record. They let a wrong filter fail on an empty catalog too. */
export type FieldType =
  | { readonly kind: "text" | "number" | "flag" }
  | { readonly kind: "list" | "map"; readonly item: FieldType }
  | { readonly kind: "record"; readonly fields: ReadonlyMap<string, FieldType> };

const TEXT: FieldType = { kind: "text" };
const NUMBER: FieldType = { kind: "number" };
const FLAG: FieldType = { kind: "flag" };
const TAGS: FieldType = { kind: "list", item: TEXT };
const PAIRS: FieldType = { kind: "map", item: TEXT };

const recordOf = (texts: readonly string[], others: Readonly<Record<string, FieldType>> = {}): FieldType => ({
  kind: "record",
  fields: new Map([...texts.map((name) => [name, TEXT] as const), ...Object.entries(others)]),
});

const NODE_TEXTS = ["ID", "Node", "Address", "Datacenter", "PeerName"];

/** The fields of the service mesh are always empty. Clients select them to leave proxies out. */
const SERVICE_FIELDS: Readonly<Record<string, FieldType>> = {
  ID: TEXT,
  Kind: TEXT,
  Address: TEXT,
  SocketPath: TEXT,
  Port: NUMBER,
  Tags: TAGS,
  Meta: PAIRS,
  TaggedAddresses: { kind: "map", item: recordOf(["Address"], { Port: NUMBER }) },
  Weights: recordOf([], { Passing: NUMBER, Warning: NUMBER }),
  EnableTagOverride: FLAG,
  Proxy: recordOf(["DestinationServiceName", "DestinationServiceID", "Mode"]),
  Connect: recordOf([], { Native: FLAG }),
};

export const NODE: FieldType = recordOf([...NODE_TEXTS, "Partition"], { TaggedAddresses: PAIRS, Meta: PAIRS });

export const SERVICE: FieldType = recordOf(["Service", "PeerName"], SERVICE_FIELDS);

export const CATALOG_SERVICE: FieldType = recordOf([...NODE_TEXTS, "ServiceName"], {
  TaggedAddresses: PAIRS,
  NodeMeta: PAIRS,
  ...Object.fromEntries(Object.entries(SERVICE_FIELDS).map(([name, type]) => [`Service${name}`, type])),
});

export const CHECK: FieldType = recordOf(
  ["Node", "CheckID", "Name", "Status", "Notes", "Output", "ServiceID", "ServiceName", "Type", "PeerName"],
  { ServiceTags: TAGS, ExposedPort: NUMBER },
);

export const INSTANCE: FieldType = recordOf([], {
  Node: NODE,
  Service: SERVICE,
  Checks: { kind: "list", item: CHECK },
});

export const MEMBER: FieldType = recordOf(["Name"], { Port: NUMBER, Status: NUMBER, Tags: PAIRS });
