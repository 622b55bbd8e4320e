/** The child process that runs web users. Each has its own key, and reaches the cluster through a gateway. */
import { connectGateway, type GatewayClient } from "@narses/client";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { generate, type LoadClient } from "@narses/lab/load";
import { serve } from "./ipc.ts";
import type { LoadReport, LoadRequest, UsersRequest } from "./load-spec.ts";
import { sampleProcess } from "./sample.ts";

let clients: readonly LoadClient[] = [];

/** The users take turns, so only one of them waits for an answer at a time. */
function inTurn(users: readonly GatewayClient[]): LoadClient {
  let turn = 0;
  return {
    submit: async ([payload], timeoutMs) => void (await users[turn++ % users.length]?.submit(payload, { timeoutMs })),
    resent: () => 0,
    close: () => Promise.resolve(users.forEach((user) => user.close())),
  };
}

async function open({ url, cluster, clients: count, usersPerClient }: UsersRequest): Promise<void> {
  const connect = (): Promise<GatewayClient> =>
    connectGateway({ url, cluster, key: signingKeyFromSeed(generateSeed()) });
  const opened: LoadClient[] = [];
  while (opened.length < count) opened.push(inTurn(await Promise.all(Array.from({ length: usersPerClient }, connect))));
  clients = opened;
}

function run(request: LoadRequest): Promise<LoadReport> {
  const payloads = [new Uint8Array(request.payloadBytes)];
  return generate(clients, request, () => payloads);
}

serve({ open, run, sample: () => sampleProcess() });
