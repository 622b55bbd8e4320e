#!/usr/bin/env node
import { start } from "../../../packages/narses/bin/start.js";

await start("narses-consul");
