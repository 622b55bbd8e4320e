/** The simulator's linearizability checker and seeded randomness, for the tests of applications. */
export { Random } from "../../packages/simulator/src/base/random.ts";
export { History } from "../../packages/simulator/src/history/history.ts";
export { checkLinearizable, type Model } from "../../packages/simulator/src/history/wgl.ts";
