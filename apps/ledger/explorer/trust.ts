/**
 * Decides which cluster this page trusts. The cluster file holds the replicas' keys, so anybody who could replace it
 * could forge everything. Its id is therefore compared with the id in the URL, which came from the terminal, or with
 * the id from the last visit.
 */
import { signal, type Signal } from "@preact/signals";
import { clusterIdOf, parseClusterFile, type ClusterConfig } from "narses/client";
import { setToken } from "./gateway.ts";
import { withRememberedLinks } from "./known-links.ts";

export interface Trusted {
  readonly cluster: ClusterConfig;
  readonly id: string;
  /**
   * How the cluster id was confirmed:
   * - "address": it was in the page's URL.
   * - "before": it matches the last visit, or the user has compared it.
   * - "file": the user supplied the cluster file.
   * - "unknown": it has not been confirmed.
   */
  readonly by: "address" | "before" | "file" | "unknown";
}

const KNOWN = "narses.cluster";
const DEMO = "narses.demo";
const ID_IN_ADDRESS = /[#&]cluster=([0-9a-f]{64})/;
const TOKEN_IN_ADDRESS = /&token=([0-9a-f]+)/;
export const trusted: Signal<Trusted | undefined> = signal(undefined);
/** An error message when the gateway's cluster is not the expected one. */
export const impostor: Signal<string | undefined> = signal(undefined);

/** Returns the id from #cluster=ID in the URL. It and any token are stored for this tab, because the URL changes. */
function idFromAddress(): string | undefined {
  const given = ID_IN_ADDRESS.exec(location.hash)?.[1];
  if (given !== undefined) {
    sessionStorage.setItem(KNOWN, given);
    const token = TOKEN_IN_ADDRESS.exec(location.hash)?.[1];
    if (token !== undefined) setToken(token);
    history.replaceState(null, "", "#/");
  }
  return sessionStorage.getItem(KNOWN) ?? undefined;
}

/** The id is read at load time, before the router sees the URL, because it is not part of any route. */
const expectedId = idFromAddress();

// A browser does not load a page again if only the part after # is new, as in the address of a second demo.
addEventListener("hashchange", () => {
  if (ID_IN_ADDRESS.test(location.hash)) location.reload();
});

/** Records that this tab shows a demo. That changes how another cluster is explained, but never makes it trusted. */
export const rememberDemo = (): void => sessionStorage.setItem(DEMO, trusted.value?.id ?? "");
export const expectsDemo = (): boolean => sessionStorage.getItem(DEMO) === expectedId;

/** Checks the cluster file that the gateway supplies, and sets `trusted` or `impostor`. */
export function judgeCluster(text: string): void {
  const given = parseClusterFile(text, "the cluster file of the gateway");
  const id = clusterIdOf(given);
  const before = localStorage.getItem(KNOWN);
  if (expectedId !== undefined && expectedId !== id) {
    const which =
      `this gateway serves cluster ${id.slice(0, 12)}…, ` +
      `but the address of this page names cluster ${expectedId.slice(0, 12)}…`;
    impostor.value = `${which}, so none of its data is shown. Open the address that the gateway printed`;
    return;
  }
  if (trusted.value !== undefined && trusted.value.id !== id) {
    location.reload(); // The blocks and proofs in memory belong to the former cluster.
    return;
  }
  const cluster = withRememberedLinks(given, localStorage);
  if (typeof cluster === "string") {
    impostor.value = `${cluster}. Nothing from this gateway is shown`;
    return;
  }
  impostor.value = undefined;
  trusted.value = { cluster, id, by: expectedId === id ? "address" : before === id ? "before" : "unknown" };
  if (expectedId === id) localStorage.setItem(KNOWN, id);
}

/** Records that the user has compared the id or supplied the file. */
export function confirmCluster(by: "file" | "before"): void {
  if (trusted.value === undefined) return;
  localStorage.setItem(KNOWN, trusted.value.id);
  trusted.value = { ...trusted.value, by };
}
