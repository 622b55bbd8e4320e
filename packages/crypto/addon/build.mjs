/**
 * Builds the optional signature addon for this machine with cargo, and puts it where `src/dalek.ts` looks for it. With
 * `--if-possible`, a machine that cannot build it is no error.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { noticeOf } from "../../narses/build/licences.mjs";

const here = fileURLToPath(new URL(".", import.meta.url));
const LIBRARIES = { darwin: "libnarses_ed25519.dylib", win32: "narses_ed25519.dll" };

/** Returns the licence texts of the crates, which must travel with the binary. */
function licences() {
  const options = { cwd: here, encoding: "utf8", maxBuffer: 1 << 26 };
  const host = /^host: (.+)$/m.exec(execFileSync("rustc", ["-vV"], options))[1];
  const query = ["metadata", "--locked", "--format-version=1", `--filter-platform=${host}`];
  const crates = JSON.parse(execFileSync("cargo", query, options)).packages.filter(({ source }) => source !== null);
  return noticeOf(
    crates.map((each) => ({ ...each, home: dirname(each.manifest_path), author: each.authors.join(", ") })),
  );
}

// The binary may be shipped, so its error messages must not name this machine's folders.
// Only our own crate gets the flag for this folder, so the compiled dependencies stay valid in a copy of the checkout.
const hide = (folder) => `--remap-path-prefix=${folder}=.`;
const command = ["rustc", "--lib", "--release", "--locked", "--target-dir", "target", "--", hide(here)];
const { status, error } = spawnSync("cargo", command, {
  cwd: here,
  stdio: "inherit",
  env: { ...process.env, CARGO_ENCODED_RUSTFLAGS: hide(homedir()) },
});

if (status === 0) {
  const built = join(here, "built", `${process.platform}-${process.arch}.node`);
  mkdirSync(join(here, "built"), { recursive: true });
  // A running process may have mapped the old file, so it is replaced and not overwritten.
  copyFileSync(join(here, "target/release", LIBRARIES[process.platform] ?? "libnarses_ed25519.so"), `${built}.new`);
  renameSync(`${built}.new`, built);
  writeFileSync(join(here, `built/THIRD-PARTY-${process.platform}-${process.arch}.txt`), licences());
  process.stdout.write(`built ${built}\n`);
} else {
  const cause = error?.code === "ENOENT" ? "cargo is not installed; get Rust from https://rustup.rs" : "cargo failed";
  process.stderr.write(`The signature addon was not built: ${cause}. Narses works without it, but more slowly.\n`);
  process.exitCode = process.argv.includes("--if-possible") ? 0 : 1;
}
