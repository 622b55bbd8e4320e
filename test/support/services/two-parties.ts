/** Founds a service of the parties acme and birch with the service's own commands, and starts it for the current test. */
import { temporaryDirectory } from "../directories.ts";
import { reserveAddress } from "../ports.ts";
import { Child, run } from "../processes.ts";

const NAMES = ["acme", "birch"];

/** Both parties get the `shared` prefixes, and `flags` go to `init`. Returns the address of each party's gateway. */
export async function startTwoParties(script: string, shared: readonly string[], ...flags: readonly string[]) {
  const cwd = temporaryDirectory();
  const command = (...args: string[]) => run(process.execPath, [script, ...args], { cwd });
  const serve = (...args: string[]) =>
    new Child(process.execPath, [script, ...args], { cwd }).logOnFailure().printed(/^ready/m);
  for (const name of NAMES) await command("member", "new", name, `--host=${await reserveAddress()}`);
  const members = NAMES.map((name) => `--member=${name}/member.json`);
  const grants = NAMES.flatMap((name) => shared.map((prefix) => `--grant=${name}=${prefix}`));
  const { fingerprint } = JSON.parse(await command("init", "founding", ...members, ...grants, ...flags, "--json"));
  const start = async (name: string): Promise<string> => {
    await command("member", "join", name, "--cluster=founding/cluster.json", `--fingerprint=${fingerprint}`);
    const address = await reserveAddress();
    await Promise.all([
      serve("start", `--home=${name}`),
      serve("gateway", `--home=${name}/gateway-0`, `--listen=${address}`),
    ]);
    return address;
  };
  return (await Promise.all(NAMES.map(start))) as [string, string];
}
