/** The page. It logs in with a new key, and then reads and writes through its company's gateway. */
import { clusterIdOf, connectGateway, NarsesError, parseClusterFile, toHex } from "narses/client";
import { signConsent } from "narses/register";
import { app, type Note } from "./app.ts";
import { generateKey, loadKey, saveKey, signerOf, type BrowserKey } from "./browser-key.ts";
import { openingText, writerOf, type Settings } from "./messages.ts";
import { seal } from "./seal.ts";

const find = (selector: string): HTMLElement => document.querySelector(selector) as HTMLElement;
const [status, alert, list] = [find("[role=status]"), find("[role=alert]"), find("ul")];
const [login, form, input] = [find("#login"), find("form"), find("input") as HTMLInputElement];
const choices = find("fieldset");
const report = (error: Error): void => alert.replaceChildren(error.message);

async function call<Answer>(path: string, body?: object): Promise<Answer> {
  const post = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
  const response = await fetch(path, body && post);
  const answer = (await response.json()) as Answer & { message?: string };
  if (!response.ok) throw new RangeError(`${path === "/open" ? "Opening" : "The login"} failed: ${answer.message}.`);
  return answer;
}

/** Every login gets a new key, so nothing that an earlier key has signed becomes valid again. */
async function beginLogin(): Promise<void> {
  const key = await generateKey();
  const { attempt, url } = await call<{ attempt: string; url: string }>("/login", { key: key.publicKey });
  await saveKey("pending", { ...key, attempt });
  location.assign(url);
}

async function finishLogin({ party, sponsor, time }: Settings, clusterId: string): Promise<void> {
  const { search } = location;
  const attempt = new URLSearchParams(search).get("state");
  if (attempt === null) return;
  history.replaceState(null, "", "/");
  const key = await loadKey("pending");
  // Somebody else's link must neither log this browser in, nor pass on the code that it carries.
  if (key?.attempt !== attempt) throw new RangeError("This browser did not begin that login.");
  const until = time + 5 * 60_000;
  const consent = await signConsent(signerOf(key), { clusterId, party, sponsor, purpose: attempt, until });
  await call("/enrol", { attempt, search, consent });
  await saveKey("current", key);
  await saveKey("pending", undefined);
}

function showLogin(text: string): void {
  status.replaceChildren(text);
  list.replaceChildren();
  login.hidden = false;
  form.hidden = true;
}

/** The login server holds the company's identity, so a user who leaves takes no key along. */
async function openNote(row: string, own: BrowserKey): Promise<string> {
  const { sponsor, time } = await call<Settings>("/settings");
  const until = time + 60_000;
  const signature = toHex(new Uint8Array(await signerOf(own).sign(openingText(sponsor, row, until))));
  return (await call<{ text: string }>("/open", { row, reader: own.publicKey, until, signature })).text;
}

const opened = new Map<string, Promise<string>>();

function showNote(note: Note, party: string, own: BrowserKey): void {
  // `append` makes text nodes, so a note cannot become markup.
  const item = list.appendChild(document.createElement("li"));
  item.append(`${note.user} of ${note.party}`);
  if ("text" in note) return item.append(`: ${note.text}`);
  item.append(`, sealed to ${note.to.join(" and ")}`);
  if (!note.to.includes(party)) return;
  const place = `${writerOf(note.party, note.user)} ${note.row}`;
  const text = opened.get(place) ?? openNote(note.row, own).catch((error: Error) => `(${error.message})`);
  opened.set(place, text);
  void text.then((shown) => item.append(`: ${shown}`));
}

function showChoices(parties: readonly string[]): void {
  for (const value of parties) {
    const box = Object.assign(document.createElement("input"), { type: "checkbox", value });
    choices.appendChild(document.createElement("label")).append(box, ` ${value}`);
  }
  choices.hidden = parties.length === 0;
}

async function showNotes(
  settings: Settings,
  cluster: ReturnType<typeof parseClusterFile>,
  own: BrowserKey,
): Promise<void> {
  const { party, gateway: url } = settings;
  const client = await connectGateway({ url, cluster, key: signerOf(own), app });
  let user = "";

  async function write(text: string): Promise<unknown> {
    const chosen = [...choices.querySelectorAll<HTMLInputElement>(":checked")].map(({ value }) => value);
    if (chosen.length === 0) return client.submit({ type: "write", text });
    const to = [party, ...chosen];
    // The replicas confirm this answer. A gateway could put its own key into a live one.
    const { result: recipients } = await client.query({ type: "encryptionKeys", parties: to });
    const id = crypto.randomUUID();
    const sealed = await seal(text, { writer: writerOf(party, user), id: `${party}/${id}` }, recipients);
    return client.submit({ type: "writeSealed", id, to, sealed: new Uint8Array(sealed) });
  }

  const fail = (error: Error): void => {
    if (!(error instanceof NarsesError)) report(error);
    else if (error.code === "ACCESS_DENIED") {
      client.close();
      showLogin("Your login has ended.");
    } else if (error.code !== "CLOSED") report(error);
  };
  client.live({ type: "me" }, ({ result, error, isStale }) => {
    if (error !== undefined) return fail(error);
    if (result?.role !== "user") return;
    user = result.name;
    status.replaceChildren(`You are ${user} of ${result.party}.${isStale ? " The page is offline." : ""}`);
    form.hidden = false;
  });
  client.live({ type: "notes" }, ({ result = [], error }) => {
    if (error !== undefined) return fail(error);
    list.replaceChildren();
    for (const note of result) showNote(note, party, own);
  });
  client.query({ type: "parties" }).then(({ result }) => showChoices(result.filter((other) => other !== party)), fail);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    alert.replaceChildren();
    write(input.value).then(() => (input.value = ""), fail);
  });
}

async function run(): Promise<void> {
  login.addEventListener("click", () => void beginLogin().catch(report));
  const settings = await call<Settings>("/settings");
  const cluster = parseClusterFile(JSON.stringify(settings.cluster));
  await finishLogin(settings, clusterIdOf(cluster)).catch(report);
  const key = await loadKey("current");
  if (key === undefined) showLogin("You are not logged in.");
  else await showNotes(settings, cluster, key);
}

run().catch(report);
