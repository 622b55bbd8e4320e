/** `key create` makes a client's key file, and `key change` lets a party's manager add and remove the party's keys. */
import { clusterIdOf, createKeyFile, loadKeyFile } from "narses";
import { visible } from "@narses/admin";
import {
  addClusterOptions,
  argument,
  CommandError,
  examples,
  EXIT,
  readPassphrase,
  usage,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Runner,
} from "@narses/cli";
import { signingKeyFromSeed, toHex, type SigningKey } from "narses/client";
import { publicKey as publicKeySchema } from "../../state-machine/fields.ts";
import { consentText } from "../../state-machine/managers.ts";
import { requireRules, withLedger, type Connection } from "../connection.ts";

type Args = readonly (string | undefined)[];

interface ChangeFlags extends ClientFlags {
  readonly add?: string;
  readonly remove?: string;
}

async function create(
  context: CommandContext,
  args: Args,
  flags: { readonly passphraseFile?: string },
): Promise<undefined> {
  const passphrase = readPassphrase(flags.passphraseFile);
  const file = argument(args, 0);
  const key = createKeyFile(file, { kind: "client", ...(passphrase === undefined ? {} : { passphrase }) });
  context.output.result({ file, publicKey: key.publicKey }, `${file}\npublic key ${key.publicKey}`);
  return undefined;
}

function loadNewKey(file: string, flags: ChangeFlags): SigningKey {
  const passphrase = readPassphrase(flags.passphraseFile);
  const { kind, seed } = loadKeyFile(file, passphrase === undefined ? {} : { passphrase });
  if (kind !== "client")
    throw usage(`--add ${file} is a replica's key; make a new one with: narses-ledger key create`, "add");
  return signingKeyFromSeed(seed);
}

async function managedParty({ ledger, publicKey }: Connection): Promise<string> {
  await requireRules(ledger, 6, "key change");
  const { parties } = (await ledger.ask({ type: "grants" })).result;
  const party = parties.find(({ manager }) => manager === publicKey);
  if (party !== undefined) return party.name;
  const text =
    `key ${publicKey.slice(0, 16)}… is not the manager of a party; pass the manager's key with --key. ` +
    "The admins name a manager with: narses-ledger grants plan FILE --manager PARTY=PUBLIC_KEY";
  throw new CommandError("NOT_ALLOWED", EXIT.refused, text, { field: "key" });
}

/** Returns what a removed key can still do, because a manager cannot take it away. */
async function remainingPowers({ ledger, epochs }: Connection, publicKey: string): Promise<readonly string[]> {
  const roles = (await ledger.ask({ type: "member", publicKey })).result.member?.roles ?? [];
  if (roles.length === 0) return [];
  const { assets } = (await ledger.ask({ type: "assets" })).result;
  const isLockedOut = !roles.includes("admin") && epochs.current.cluster.parameters.admitsByParty === true;
  const how = isLockedOut ? ", but is no longer admitted. The admins replace it after 7 days" : ". It hands that on";
  return [
    ...(roles.includes("admin") ? ["is still an admin. The admins replace it with: narses-ledger admins set"] : []),
    ...assets
      .filter(({ issuer }) => issuer === publicKey)
      .map(({ code }) => `is still the issuer of ${code}${how} with: narses-ledger asset issuer ${code} PUBLIC_KEY`),
  ];
}

async function change(context: CommandContext, _args: Args, flags: ChangeFlags): Promise<undefined> {
  const { remove } = flags;
  if (flags.add === undefined && remove === undefined)
    throw usage("pass --add FILE, --remove PUBLIC_KEY or both", "add");
  if (remove !== undefined && !publicKeySchema.safeParse(remove).success)
    throw usage("--remove must be a public key of 64 hex digits; narses-ledger grants show lists them", "remove");
  const key = flags.add === undefined ? undefined : loadNewKey(flags.add, flags);
  return withLedger(context, flags, async (connection) => {
    const { ledger, cluster, epochs, publicKey: manager } = connection;
    const party = await managedParty(connection);
    const add = key && {
      publicKey: toHex(key.publicKey),
      signature: toHex(key.sign(consentText(clusterIdOf(cluster), { party, manager }))),
    };
    const { result, seq } = await ledger.submit({ type: "keys.change", add, remove });
    const warnings = (remove === undefined ? [] : await remainingPowers(connection, remove)).map(
      (power) => `the removed key ${power}`,
    );
    const { clients, clientKeys } = epochs.current.cluster;
    if (add !== undefined && clients === "listed" && !clientKeys.includes(add.publicKey))
      warnings.push(
        "this cluster lists its clients, and refuses the new key until this plan is applied: " +
          `narses-ledger cluster plan admit.json --admit ${add.publicKey}`,
      );
    for (const warning of warnings) context.output.note(`warning: ${warning}`);
    const lines = [
      ...(add === undefined ? [] : [`key ${add.publicKey} acts for all accounts of party ${visible(party)}`]),
      ...(remove === undefined ? [] : [`key ${remove} acts for no account any more`]),
    ];
    context.output.result(
      { ...result, added: add?.publicKey, removed: remove, warnings, block: seq },
      `${lines.join("\n")}\n${result.replayed ? "nothing had to change" : `changed in block ${seq}`}`,
    );
  });
}

export function addKey(key: Command, runner: Runner): void {
  const creating = key
    .command("create <FILE>")
    .description("create a client key and print its public key")
    .option("--passphrase-file <FILE>", "encrypt it with the passphrase on the first line of FILE");
  runner.run(
    examples(creating, [
      "narses-ledger key create alice.key",
      "narses-ledger key create alice.key --passphrase-file pass.txt",
    ]),
    create,
  );
  const changing = key
    .command("change")
    .description("add a key that acts for all accounts of your party, remove one, or both (the party's manager only)")
    .option("--add <FILE>", "file of a new key, which signs its consent")
    .option("--remove <PUBLIC_KEY>", "key that stops acting for the party, for good");
  runner.run(
    examples(addClusterOptions(changing, { signs: true }), [
      "narses-ledger key change --add payments-2.key --remove 1f8b…64 hex digits… --key manager.key",
    ]),
    change,
  );
}
