/** Tests a NEW-VIEW that reaches a backup which is ahead of it, or far behind it. */
import { expect, test } from "vitest";
import { Stage } from "../src/engine/stage.ts";
import { noCommit, Scene } from "./model-scene.ts";

test("a second NEW-VIEW that contradicts a decision of its own view stops no replica", () => {
  const scene = new Scene(Stage, 1);
  // Only r3 prepares slot 1 in view 0. View 1 begins without its report, and decides another batch there.
  scene.stage.request(0, scene.stage.makeBundle());
  scene.deliver(({ to, message }) => message.type === "pre-prepare" || to === 3);
  scene.leave(0, 1, 2, 3);
  scene.deliver(({ from, to, message }) => from !== 3 && to !== 3 && message.type !== "forward");
  scene.order(1, ({ to, message }) => to !== 3 || message.type === "votes");
  expect(() => scene.newView([0, 3], { certificate: scene.certificateOf(3) })).not.toThrow();
});

test("a backup that enters a view far below its base votes for the carried slots once it has caught up", () => {
  const scene = new Scene(Stage);
  for (let i = 0; i < 20; i++) scene.order(0, ({ to }) => to !== 3);
  scene.order(0, (envelope) => envelope.to !== 3 && noCommit(envelope));
  scene.leave(1, 2, 3);
  for (let i = 0; i < 90; i++) {
    scene.deliver(({ to }) => to !== 0);
    for (const id of [1, 2, 3]) scene.stage.tick(id);
  }
  expect(scene.stage.shell(3).status()).toMatchObject({ view: 1, executedSeq: 21 });
});
