/** Starts the trial provider. Its accounts are the lines of a file, which it reads at every login. */
import { existsSync, readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { startProvider } from "./trial-provider.ts";

const { values } = parseArgs({
  options: {
    accounts: { type: "string", default: "accounts.txt" },
    port: { type: "string", default: "4000" },
    origin: { type: "string", default: "http://127.0.0.1:3000" },
  },
});
const secret = process.env["CLIENT_SECRET"];
if (!secret) throw new RangeError("set CLIENT_SECRET to the secret that the login server will use");

const hasAccount = (name: string): boolean =>
  name !== "" && existsSync(values.accounts) && readFileSync(values.accounts, "utf8").split(/\r?\n/).includes(name);
const { issuer } = await startProvider({ port: Number(values.port), origin: values.origin, secret, hasAccount });
console.log(`ready ${issuer}`);
