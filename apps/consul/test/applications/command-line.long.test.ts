/** Tests the unchanged `consul` command against `narses-consul dev`. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { Child, run } from "../../../../test/support/processes.ts";
import type { Api } from "../support/api.ts";
import { startConsul, startDev } from "../support/servers.ts";

const optionsFor = ({ address }: Api) => ({
  env: { ...process.env, CONSUL_HTTP_ADDR: address },
  cwd: temporaryDirectory(),
});

test.runIf(hasPrograms("consul"))("consul kv import moves the keys of a real Consul in, and back", async () => {
  const [old, api] = await Promise.all([startConsul(), startDev()]);
  await old.put("kv/app/binary?flags=18446744073709551615", Buffer.from([0, 255, 10]));
  await old.put(`kv/${encodeURI("app/é + 100%")}`, "text");
  await old.put("kv/app/folder/", "");
  const exported = await run("consul", ["kv", "export", "app"], optionsFor(old));
  const options = optionsFor(api);
  writeFileSync(join(options.cwd, "keys.json"), exported);
  await run("consul", ["kv", "import", "@keys.json"], options);
  expect(await run("consul", ["kv", "export", "app"], options)).toBe(exported);
  expect(JSON.parse(exported)).toHaveLength(3);
  await old.put("kv/?recurse", "", "DELETE");
  writeFileSync(join(options.cwd, "back.json"), await run("consul", ["kv", "export"], options));
  await run("consul", ["kv", "import", `-http-addr=${old.address}`, "@back.json"], options);
  expect(await run("consul", ["kv", "export"], optionsFor(old))).toBe(exported);
  await run("consul", ["kv", "delete", "-recurse", "app/f"], options);
  expect(await run("consul", ["kv", "get", "-keys", "app/"], options)).toBe("app/binary\napp/é + 100%\n");
});

test.runIf(hasPrograms("consul"))("consul lock, watch, services, maint, catalog and members work", async () => {
  const api = await startDev();
  const options = optionsFor(api);
  const consul = (line: string, ...more: string[]) => run("consul", [...line.split(" "), ...more], options);

  // The directory can be made only by one holder at a time.
  const job = "mkdir held && echo turn >> turns && consul kv put inside yes && rmdir held";
  await Promise.all([1, 2, 3].map(() => consul("lock -child-exit-code jobs", job)));
  expect(readFileSync(join(options.cwd, "turns"), "utf8")).toBe("turn\n".repeat(3));
  expect(await consul("lock -n=2 pool", "echo inside")).toBe("inside\n");

  const watch = new Child(
    "consul",
    ["watch", "-type=service", "-service=web", "-passingonly=true", "cat"],
    options,
  ).logOnFailure();
  await watch.printed(/^\[\]$/m);
  await consul("services register -name=web -port=8080 -tag=v1");
  await watch.printed(/"Port":8080/);
  expect(await consul("catalog services -tags")).toMatch(/^web +v1$/m);
  await consul("maint -enable -service=web -reason=repair");
  await watch.printed(/"Port":8080.*\n\[\]$/m);
  expect(await consul("maint")).toContain("Reason: repair");
  expect(await consul("members")).toMatch(/^n1 +127\.0\.0\.1:\d+ +alive/m);
});
