/** Checks the version of Node before anything is written. Old versions must be able to parse this file. */
const [major, minor] = process.versions.node.split(".").map(Number);

if (major < 26) {
  // A replica must not halt because Narses was upgraded before Node. No version works without `crypto.hash`.
  const mayWork = major > 21 || (major === 21 && minor >= 7) || (major === 20 && minor >= 12);
  const problem = `Narses does not support Node ${process.versions.node}; install Node 26 or later`;
  process.stderr.write(`${mayWork ? "warning" : "error"}: ${problem}.\n`);
  if (!mayWork) process.exit(3);
}
