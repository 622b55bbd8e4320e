/** Tests an unchanged HAProxy that finds its servers in DNS, with the settings that the manual shows. */
import { writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { Child } from "../../../../test/support/processes.ts";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { startInProcess } from "../support/in-process.ts";

test.runIf(hasPrograms("haproxy"))("HAProxy keeps 80 instances up, and drops one that leaves", async () => {
  const api = await startInProcess();
  const addresses = Array.from({ length: 80 }, (_, i) => `127.1.0.${i + 1}`);
  const Service = { Service: "shop", Port: 80 };
  await Promise.all(
    addresses.map((Address, i) => api.put("catalog/register", { Node: `host-${i}`, Address, Service })),
  );
  const cwd = temporaryDirectory();
  const settings = `
    global
      maxconn 16
      stats socket ${join(cwd, "socket")}
    resolvers consul
      nameserver gateway 127.0.0.1:${await api.dnsPort()}
      accepted_payload_size 8192
    listen shop
      bind ${join(cwd, "entry")}
      server-template shop 80 _shop._tcp.service.consul resolvers consul resolve-prefer ipv4 init-addr none\n`;
  writeFileSync(join(cwd, "haproxy.cfg"), settings);
  new Child("haproxy", ["-f", "haproxy.cfg"], { cwd }).logOnFailure();
  const expectUp = (expected: readonly string[]) =>
    eventually(async () => {
      const socket = connect(join(cwd, "socket"));
      socket.write("show servers state\n");
      const state = await text(socket);
      // The state 2 after an address says that the server is up.
      expect(new Set(state.match(/127\.1\.0\.\d+(?= 2 )/g))).toEqual(new Set(expected));
    });
  await expectUp(addresses);
  await api.put("catalog/deregister", { Node: "host-0" });
  await expectUp(addresses.slice(1));
});
