/** Measures one signature check, for a client that speaks all the time and for many that each speak rarely. */
import { backends, generateSeed, signingKeyFromSeed, verifyingKey } from "@narses/crypto";
import type { Table } from "@narses/complexity/internal";

const MESSAGE = new Uint8Array(128);

/** Returns the CPU time of a check in microseconds, with `checks` signatures spread over `keys` new keys. */
function checkUs(keys: number, checks: number): number {
  const signed = Array.from({ length: keys }, () => {
    const key = signingKeyFromSeed(generateSeed());
    return { publicKey: key.publicKey, signature: key.sign(MESSAGE) };
  });
  const before = process.cpuUsage();
  for (let round = 0; round < checks / keys; round++)
    for (const { publicKey, signature } of signed)
      if (!verifyingKey(publicKey).verify(MESSAGE, signature)) throw new RangeError("a good signature was refused");
  const { user, system } = process.cpuUsage(before);
  return (user + system) / checks;
}

export const signatureChecks = (checks: number): Table => ({
  title: `One signature check, by ${backends()[0]?.name}`,
  columns: ["clients", "checks for each", "CPU µs"],
  rows: [1, checks / 10, checks].map((keys) => [keys, checks / keys, checkUs(keys, checks)]),
  note: "The time includes validating each new key. Only a key that is used often gets a table in the addon.",
});
