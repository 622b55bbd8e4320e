/** A gateway that has not answered a call for this long is left, unless the call's deadline demands less. */
const CALL_PATIENCE_MS = 10_000;
const CALL_PATIENCE_MS_MIN = 2_000;

/** A page may name its gateway by a relative address. */
export function isOnLoopback(url: string): boolean {
  const page = (globalThis as { readonly location?: { readonly href: string } }).location?.href;
  return /^(localhost|127(\.\d+){3}|\[::1\])$/.test(URL.parse(url, page)?.hostname ?? "");
}

export const addressOf = (url: string, path: string): string => url.replace(/\/$/, "") + path;

/** The gateways of a client. It uses one until that fails, and then the next. */
export class Gateways {
  readonly token: string | undefined;
  /** Returns the proof of the page's key, if the gateway needs one. `isStale` first fetches the newest epoch. */
  prove: ((signal: AbortSignal, isStale: boolean) => Promise<string | undefined>) | undefined;
  /** True after a gateway has asked for a key, until the next request. */
  wasAskedForKey = false;
  readonly urls: readonly string[];
  #current = 0;

  constructor(url: string | readonly string[], token: string | undefined) {
    this.urls = [...new Set([url].flat())];
    this.token = token;
    if (this.urls.length === 0) throw new TypeError("connectGateway: `url` must name at least one gateway");
  }

  get url(): string {
    return this.urls[this.#current] as string;
  }

  /** Requests that fail together move on by only one gateway. */
  leave(url: string): void {
    if (url === this.url) this.#current = (this.#current + 1) % this.urls.length;
  }

  /** Returns how long one gateway may stay silent, so that a call reaches each of them well within its deadline. */
  patienceFor(timeoutMs: number): number {
    const shareMs = this.urls.length === 1 ? Infinity : timeoutMs / (this.urls.length + 1);
    return Math.min(CALL_PATIENCE_MS, Math.max(CALL_PATIENCE_MS_MIN, shareMs));
  }
}
