/** Tests what else the port offers: the four-letter words, and TLS. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "node:tls";
import { expect, test } from "vitest";
import { OP } from "../../src/protocol/requests.ts";
import { call, create, getData, MODE } from "../support/calls.ts";
import { askWord, Client } from "../support/client.ts";
import { startInProcess } from "../support/in-process.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";

test("the four-letter words describe the tree and the connections", async () => {
  const { port } = await startInProcess();
  const client = await Client.connect(port, { timeoutMs: 99_000 });
  await client.must(create("/a", "", MODE.EPHEMERAL), getData("/a", true));
  const expected = {
    ruok: /^imok$/,
    isro: /^rw$/,
    srvr: /^Zookeeper version: 3\.8\.0-.*\nConnections: 1\nOutstanding: 0\nZxid: 0x2\nMode: standalone\nNode count: 5\n$/s,
    stat: new RegExp(`\nClients:\n /127.0.0.1:${client.socket.localPort}\\[1]\\(queued=0\\)\n\nLatency `),
    cons: new RegExp(`sid=0x${client.granted?.session.slice(1)},to=40000`),
    mntr: /\nzk_znode_count\t5\nzk_watch_count\t1\nzk_ephemerals_count\t1\nzk_global_sessions\t1\n/,
    conf: new RegExp(`^clientPort=${port}\ntickTime=2000\nminSessionTimeout=4000\nmaxSessionTimeout=40000\n`),
    envi: /\nzookeeper\.version=3\.8\.0-/,
    wchs: /^1 connections watching 1 paths\nTotal watches:1\n$/,
    dump: /^dump is not executed/,
  };
  for (const [word, pattern] of Object.entries(expected)) expect(await askWord(port, `${word}\n`)).toMatch(pattern);
});

test("with TLS, only a client with a certificate from the authority gets a session", async () => {
  const directory = temporaryDirectory();
  const key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2";
  const signed = "-CA ca.crt -CAkey ca.key -addext subjectAltName=IP:127.0.0.1";
  for (const [name, more] of Object.entries({ ca: "", server: signed, alice: signed, stranger: "" })) {
    const line = `req -x509 ${key} -subj /CN=${name} -keyout ${name}.key -out ${name}.crt ${more}`;
    execFileSync("openssl", line.trim().split(" "), { cwd: directory, stdio: "pipe" });
  }
  const at = (name: string): string => join(directory, name);
  const [certFile, keyFile, trustedCaFile] = [at("server.crt"), at("server.key"), at("ca.crt")];
  const { port } = await startInProcess({ certFile, keyFile, trustedCaFile });
  const file = (name: string): Buffer => readFileSync(join(directory, name));
  const socketOf = (user: string) =>
    connect({ host: "127.0.0.1", port, ca: file("ca.crt"), cert: file(`${user}.crt`), key: file(`${user}.key`) });
  const alice = await Client.connect(socketOf("alice"));
  const replies = await alice.must(create("/a", "x".repeat(200_000)), getData("/a"), call(OP.WHO_AM_I));
  expect([replies[1]?.data?.length, replies[2]?.names]).toEqual([200_000, ["ip:127.0.0.1"]]);
  expect(await new Client(socketOf("stranger")).greeted).toBeUndefined();
  expect(await new Client(port).greeted).toBeUndefined();
});
