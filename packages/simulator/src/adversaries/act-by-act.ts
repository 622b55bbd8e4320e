/**
 * Wraps a policy so that its random draws for each message and each tick are recorded separately. A scenario can then
 * omit one of them and keep the others unchanged.
 */
import type { Random } from "../base/random.ts";
import type { Policy } from "./policy.ts";

export function actByAct(policy: Policy, random: Random): Policy {
  const { outgoing, incoming, state, tick, ticked } = policy;
  const counts = new Map<string, number>();
  const within = <T>(what: string, run: () => T): T => {
    const count = counts.get(what) ?? 0;
    counts.set(what, count + 1);
    return random.within(`${what} ${count}`, run);
  };
  return {
    ...policy,
    ...(outgoing && { outgoing: (out) => within(`${out.message.type} to r${out.to}`, () => outgoing(out)) }),
    ...(incoming && {
      incoming: (from, message) => within(`${message.type} from r${from}`, () => incoming(from, message)),
    }),
    ...(state && { state: (to, message) => within(`${message.type} to r${to}`, () => state(to, message)) }),
    ...(tick && { tick: () => within("tick", tick) }),
    ...(ticked && { ticked: () => within("ticked", ticked) }),
  };
}
