/** Checks the version of Node before anything is written. Old versions must be able to parse this file. */
const [major, minor] = process.versions.node.split(".").map(Number);
const isAtLeast = (wantedMajor, wantedMinor) => major > wantedMajor || (major === wantedMajor && minor >= wantedMinor);

if (!(major === 20 ? minor >= 19 : isAtLeast(22, 12))) {
  // Programs may rely on an unsupported version that happens to work. None works without `crypto.hash`.
  const mayWork = major === 20 ? minor >= 12 : isAtLeast(21, 7);
  const problem = `Narses does not support Node ${process.versions.node}; install Node 20.19, or 22.12 or later`;
  process.stderr.write(`${mayWork ? "warning" : "error"}: ${problem}.\n`);
  if (!mayWork) process.exit(3);
}
