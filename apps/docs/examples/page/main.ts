import { connect, connectGateway, generateSeed, logApp, parseClusterFile, signingKeyFromSeed } from "narses/client";

const [form, input, status, list] = ["form", "input", "p", "ol"].map((name) => document.querySelector(name));
const show = (text: string): void => status?.replaceChildren(text);
const key = signingKeyFromSeed(generateSeed());
// The page's own server is the trusted source of cluster.json and gateway.json.
const load = async (path: string): Promise<string> => (await fetch(path)).text();

async function direct() {
  const client = await connect({ cluster: parseClusterFile(await load("cluster.json")), key, app: logApp });
  return { client, events: await client.subscribe({ from: 1 }) };
}

async function throughGateway() {
  const { url } = JSON.parse(await load("gateway.json")) as { url: string };
  const client = await connectGateway({ url, cluster: parseClusterFile(await load("cluster.json")), key, app: logApp });
  return { client, events: client.events({ from: 1 }) };
}

async function run(): Promise<void> {
  const { client, events } = await (location.search === "?gateway" ? throughGateway() : direct());
  const send = async (message: string): Promise<void> => {
    const { result, receipt } = await client.submit(message);
    const { seq, signers } = await client.verify(receipt);
    show(`Message ${result} is in block ${seq}, signed by replicas ${signers.join(" and ")}.`);
  };
  form?.addEventListener("submit", (event) => {
    event.preventDefault();
    if (input instanceof HTMLInputElement) send(input.value).catch((error: unknown) => show(String(error)));
  });
  show("Connected.");
  for await (const { event } of events) list?.appendChild(document.createElement("li")).append(JSON.stringify(event));
}

run().catch((error: unknown) => show(String(error)));
