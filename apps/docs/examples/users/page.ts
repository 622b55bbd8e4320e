/** The page. It logs in with a new key, and then reads and writes through its company's gateway. */
import { clusterIdOf, connectGateway, fromHex, NarsesError, parseClusterFile, toHex } from "narses/client";
import { app } from "./app.ts";
import { generateKey, loadKey, saveKey, sign, type BrowserKey } from "./browser-key.ts";
import { consentText, type Settings } from "./messages.ts";

const find = (selector: string): HTMLElement => document.querySelector(selector) as HTMLElement;
const [status, alert, list] = [find("[role=status]"), find("[role=alert]"), find("ul")];
const [login, form, input] = [find("#login"), find("form"), find("input") as HTMLInputElement];
const report = (error: Error): void => alert.replaceChildren(error.message);

async function call<Answer>(path: string, body?: object): Promise<Answer> {
  const post = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
  const response = await fetch(path, body && post);
  const answer = (await response.json()) as Answer & { message?: string };
  if (!response.ok) throw new RangeError(`The login failed: ${answer.message}.`);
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
  const signature = toHex(await sign(key, consentText({ clusterId, party, sponsor, purpose: attempt, until })));
  await call("/enrol", { attempt, search, consent: { key: key.publicKey, until, signature } });
  await saveKey("current", key);
  await saveKey("pending", undefined);
}

function showLogin(text: string): void {
  status.replaceChildren(text);
  list.replaceChildren();
  login.hidden = false;
  form.hidden = true;
}

async function showNotes(url: string, cluster: ReturnType<typeof parseClusterFile>, own: BrowserKey): Promise<void> {
  const key = { publicKey: fromHex(own.publicKey), sign: (message: Uint8Array) => sign(own, message) };
  const client = await connectGateway({ url, cluster, key, app });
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
    status.replaceChildren(`You are ${result.user} of ${result.party}.${isStale ? " The page is offline." : ""}`);
    form.hidden = false;
  });
  client.live({ type: "notes" }, ({ result = [], error }) => {
    if (error !== undefined) return fail(error);
    list.replaceChildren();
    // `append` makes text nodes, so a note cannot become markup.
    for (const { user, party, text } of result)
      list.appendChild(document.createElement("li")).append(`${user} of ${party}: ${text}`);
  });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    alert.replaceChildren();
    client.submit({ type: "write", text: input.value }).then(() => (input.value = ""), fail);
  });
}

async function run(): Promise<void> {
  login.addEventListener("click", () => void beginLogin().catch(report));
  const settings = await call<Settings>("/settings");
  const cluster = parseClusterFile(JSON.stringify(settings.cluster));
  await finishLogin(settings, clusterIdOf(cluster)).catch(report);
  const key = await loadKey("current");
  if (key === undefined) showLogin("You are not logged in.");
  else await showNotes(settings.gateway, cluster, key);
}

run().catch(report);
