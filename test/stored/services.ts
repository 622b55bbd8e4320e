/** Starts the coordination services of a stored sample, and calls them. */
import { reservePorts } from "../support/ports.ts";
import { Sample } from "./sample.ts";

export const base64 = (text: string): string => Buffer.from(text).toString("base64");

/** Returns the port on which the service listens. */
export async function startService(release: string, name: string, flags = ""): Promise<number> {
  const [port = 0] = await reservePorts(1);
  await new Sample(release).start(`narses-${name} dev --data-dir ${name} --listen 127.0.0.1:${port}${flags}`);
  return port;
}

export const etcdAt =
  (port: number) =>
  async (method: string, key: string, more = {}): Promise<unknown> => {
    const body = JSON.stringify({ key: base64(key), ...more });
    return (await fetch(`http://127.0.0.1:${port}/v3/kv/${method}`, { method: "POST", body })).json();
  };
