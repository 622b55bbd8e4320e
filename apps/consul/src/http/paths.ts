/** Redirects reads whose paths have doubled slashes or dots, as Go's router does for Consul. */
import { posix } from "node:path";
import type { Reply } from "./call.ts";

export const cleanPath = (path: string): string => posix.normalize(`/${path}`);

export function redirectTo(path: string, query: URLSearchParams): Reply {
  const encoded = path.split("/").map(encodeURIComponent).join("/");
  return { status: 301, headers: { location: query.size === 0 ? encoded : `${encoded}?${String(query)}` }, body: "" };
}
