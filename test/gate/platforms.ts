/** Lists the files of `npm test` that need more than Node. A machine that lacks it leaves them out, and says so. */
import { isInstalled } from "../support/programs.ts";

const NEEDS = [
  { need: "Linux", isMet: process.platform === "linux", files: ["packages/cli/test/stop", "test/e2e/container"] },
  {
    need: "the signals, file modes, directory syncs, links and shell of POSIX",
    isMet: process.platform !== "win32",
    files: [
      "apps/ledger/test/{demo-interrupted,gateway,operations}",
      "packages/cli/test/{deploy-image,deploy-layout,founding,home-care,process,tracer}",
      "packages/crypto/test/{debugger,key-file}",
      "packages/host/test/{create-cluster,synced-files,watchdog}",
      "packages/network/test/links",
      "packages/storage/test/data-directory",
      "test/{gate/gate,limits/listeners}",
    ],
  },
  {
    need: "openssl",
    isMet: isInstalled("openssl"),
    files: [
      "apps/etcd/test/protocol/tls",
      "apps/zookeeper/test/service/port",
      "packages/coordination/test/gateway/{authorities,tls-resumption}",
      "packages/host/test/admin-tls",
      "test/limits/listeners",
    ],
  },
].filter(({ isMet }) => !isMet);

export const LEFT_OUT: readonly string[] = NEEDS.flatMap(({ files }) => files.map((file) => `${file}.test.ts`));

export const LEFT_OUT_TEXT: string = NEEDS.map(
  ({ need, files }) => `These tests were left out, because they need ${need}: ${files.join(", ")}\n`,
).join("");
