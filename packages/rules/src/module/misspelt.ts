/**
 * Detects misspelt members of a state machine. Extra members are allowed, so a typo is not an error. Without a warning,
 * though, it could silently disable a schema or a version.
 */

const MEMBERS = ["version", "oldestVersion", "upgrade", "genesis", "query", "operation", "question"] as const;

/** Returns whether two names have the same letters, in any order and case, apart from one extra or missing letter. */
function isNear(a: string, b: string): boolean {
  const left = [...b.toLowerCase()];
  let more = 0;
  for (const letter of a.toLowerCase()) {
    if (left.includes(letter)) left.splice(left.indexOf(letter), 1);
    else more++;
  }
  return more + left.length <= 1;
}

/** Returns a warning for each member whose name resembles a known member that the state machine lacks. */
export const misspeltMembers = (app: object): readonly string[] =>
  Object.keys(app).flatMap((name) => {
    const meant = MEMBERS.find((member) => !(member in app) && isNear(name, member));
    return meant === undefined
      ? []
      : [`the state machine has "${name}", which replicas ignore: did you mean "${meant}"?`];
  });
