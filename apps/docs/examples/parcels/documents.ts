import { createHash, randomUUID } from "node:crypto";
import { mkdir, open, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";

/** What the state knows about a document. */
export interface Fingerprint {
  readonly sha256: string;
  readonly size: number;
}

const hashOf = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

/** Stores a document under its hash. Call this before you submit, so that the state never names a file that is lost. */
export async function keepDocument(folder: string, bytes: Uint8Array): Promise<Fingerprint> {
  const sha256 = hashOf(bytes);
  const unfinished = join(folder, `.${randomUUID()}`);
  await mkdir(folder, { recursive: true });
  await writeFile(unfinished, bytes, { flush: true });
  await rename(unfinished, join(folder, sha256));
  if (process.platform !== "win32") {
    await using directory = await open(folder);
    await directory.sync();
  }
  return { sha256, size: bytes.length };
}

/** Downloads a document from the server of its party, and trusts only the fingerprint from the state. */
export async function fetchDocument(server: string, { sha256, size }: Fingerprint): Promise<Uint8Array> {
  const response = await fetch(`${server}/documents/${sha256}`, {
    redirect: "error",
    signal: AbortSignal.timeout(60_000),
  });
  if (!response.ok) throw new RangeError(`${server} answered with the status ${response.status}`);
  const bytes = new Uint8Array(size);
  let length = 0;
  for await (const chunk of response.body ?? []) {
    if (length + chunk.length > size) throw new RangeError(`${server} sent more than the ${size} bytes of ${sha256}`);
    bytes.set(chunk, length);
    length += chunk.length;
  }
  if (length !== size || hashOf(bytes) !== sha256)
    throw new RangeError(`${server} sent another document than ${sha256}`);
  return bytes;
}
