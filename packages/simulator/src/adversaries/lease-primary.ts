/** Primaries that try to end a lease which its holder renews. */
import type { Bundle } from "@narses/core";
import type { PolicyFactory } from "./policy.ts";
import { rewriteProposals } from "./rewrite-proposals.ts";

/** Once a lease exists, ignores the requests of one client or of all. It goes on proposing slots for the timer. */
export const deafPrimary: PolicyFactory = (powers) => {
  const servesOthers = powers.random.chance(0.5);
  const hears = ({ client }: Bundle): boolean =>
    powers.status()?.executedSeq === 0 || (servesOthers && client !== powers.bundles[0]?.client);
  return {
    name: "deaf-primary",
    request: hears,
    incoming: (_from, message) => message.type !== "forward" || hears(message.bundle),
  };
};

/** Dates all its proposals ahead or back, either just within the limits of the backups or beyond them. */
export const misdatingPrimary: PolicyFactory = (powers) => {
  const { timestampPrecisionMs, timestampDelayMs, backoffExponentMax } = powers.config.parameters;
  const shiftMs = powers.random.pick([
    timestampPrecisionMs - 50,
    timestampPrecisionMs + 500,
    -timestampDelayMs,
    -timestampDelayMs * 2 ** backoffExponentMax - timestampPrecisionMs - 500,
  ]);
  return rewriteProposals(powers, "misdating-primary", ({ epoch }, { timestampMs, bundles }) => ({
    batch: powers.toolkit.tools.makeBatch(epoch, timestampMs + shiftMs, bundles),
  }));
};
