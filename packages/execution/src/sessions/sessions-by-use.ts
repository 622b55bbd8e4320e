/** Orders the sessions of each party by their last use, and chooses the one that a full table evicts. */
import { sessionKey, type SessionName } from "../state/state-keys.ts";

/** The group of all sessions whose keys have no party. In a cluster without parties, it is the only one. */
export const NO_PARTY = "";

export class SessionsByUse {
  /** Each party's sessions, least recently used first. No party is empty. */
  readonly #byParty = new Map<string, Map<string, SessionName>>();
  readonly #parties = new Map<string, string>();

  /** Makes the session the most recently used one of the party. */
  use({ client, session }: SessionName, party: string): void {
    const name = { client, session };
    const key = sessionKey(name);
    this.delete(name);
    this.#parties.set(key, party);
    this.#byParty.set(party, (this.#byParty.get(party) ?? new Map<string, SessionName>()).set(key, name));
  }

  delete(name: SessionName): void {
    const key = sessionKey(name);
    const party = this.#parties.get(key) ?? NO_PARTY;
    const sessions = this.#byParty.get(party);
    this.#parties.delete(key);
    if (sessions?.delete(key) === true && sessions.size === 0) this.#byParty.delete(party);
  }

  /**
   * Returns the oldest session of the party with the most. Among equals that is the `entering` party, and otherwise the
   * first by name, so the choice follows from the state alone.
   */
  victim(entering: string): SessionName | undefined {
    let chosen = entering;
    let most = this.#byParty.get(entering)?.size ?? 0;
    for (const [party, { size }] of this.#byParty) {
      if (size < most || (size === most && (chosen === entering || chosen < party))) continue;
      chosen = party;
      most = size;
    }
    return this.#byParty.get(chosen)?.values().next().value;
  }
}
