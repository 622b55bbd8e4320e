/** Signs a page's live questions, and reads their answers from a gateway. */
import { fromHex, NarsesError, toHex } from "@narses/core";
import { hasher } from "@narses/crypto";
import { DOMAIN, encodePayload } from "@narses/wire";
import type { LiveStream, LiveUpdate } from "../live/live-api.ts";
import { deadline } from "../support/deadline.ts";
import { withSignature, type AnySigningKey } from "../support/signing.ts";
import { systemTimers } from "../support/timers.ts";
import { fromBase64, toBase64 } from "../support/text-bytes.ts";
import { request, serverSentEvents, type Gateways } from "./requests.ts";

/** A gateway writes to a stream of live answers at least this often. */
export const LIVE_ALIVE_MS = 5_000;
const SILENCE_MS = 3 * LIVE_ALIVE_MS;

/** What a caller signs. The questions are encoded, and in base64. */
interface Signed {
  readonly clusterId: string;
  readonly time: number;
  readonly questions: readonly string[];
}

export const liveSigningInput = ({ clusterId, time, questions }: Signed): Uint8Array =>
  Uint8Array.from([...DOMAIN.live, ...fromHex(clusterId), ...hasher.sha256(encodePayload([time, questions]))]);

interface Caller {
  readonly gateways: Gateways;
  readonly clusterId: string;
  readonly key: AnySigningKey;
  readonly closing: AbortSignal;
}

async function bodyOf(
  { clusterId, key }: Caller,
  payloads: readonly Uint8Array[],
  signal: AbortSignal,
): Promise<object> {
  const [time, questions] = [Date.now(), payloads.map(toBase64)];
  const input = liveSigningInput({ clusterId, time, questions });
  const signature = toHex(await withSignature(key, (own) => own.sign(input), { signal }));
  return { questions, signed: { clusterId, time, publicKey: toHex(key.publicKey), signature } };
}

function updateIn(data: string): LiveUpdate {
  const { seq, answers } = JSON.parse(data) as { seq: number; answers: { index: number; encoded: string }[] };
  if (!Number.isSafeInteger(seq)) throw new NarsesError("FRAME_INVALID", "the gateway sent answers without a block");
  return { seq, answers: answers.map(({ index, encoded }) => ({ index, bytes: fromBase64(encoded) })) };
}

function explained(error: unknown): unknown {
  if (!(error instanceof NarsesError)) return error;
  if (error.data["code"] === "ACCESS_DENIED") return new NarsesError("ACCESS_DENIED", error.message, error.data);
  if (error.data["status"] !== 404) return error;
  return new NarsesError(error.code, "this gateway answers no live questions; start it with --mirror", error.data);
}

/** The stream ignores the event `failure`, because the next request gets the reason if it still holds. */
export const liveStreamOf =
  (caller: Caller): LiveStream<readonly Uint8Array[]> =>
  async (questions, send, stopping) => {
    const { gateways, closing } = caller;
    const { url } = gateways;
    const lost = new NarsesError("NOT_CONNECTED", `the gateway at ${url} has stopped sending answers`, { url });
    const silence = new AbortController();
    const { signal, end } = deadline(Infinity, [closing, stopping, silence.signal]);
    const watch = (): ReturnType<typeof systemTimers.set> => systemTimers.set(SILENCE_MS, () => silence.abort(lost));
    let timer = watch();
    const onBytes = (): void => {
      systemTimers.clear(timer);
      timer = watch();
    };
    try {
      const response = await request(gateways, "/query/live", {
        body: await bodyOf(caller, questions, signal),
        signal,
      });
      for await (const fields of serverSentEvents(response, onBytes)) {
        const data = fields.get("data");
        if (data !== undefined && !fields.has("event")) await send(updateIn(data));
      }
      throw signal.aborted ? signal.reason : lost;
    } catch (error) {
      if (!stopping.aborted) gateways.leave(url);
      throw explained(error);
    } finally {
      systemTimers.clear(timer);
      end();
    }
  };
