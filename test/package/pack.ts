/** Packs the tarball for the tests ahead of them, so that none of them has to wait for it. */
import { packedTarball } from "./tarball.ts";

process.stdout.write(`${await packedTarball()}\n`);
