/** Watches the pods of the chart. */
import { expect } from "vitest";
import { eventually, LONG_WAIT } from "../../support/wait.ts";
import type { Probe } from "./container.ts";
import type { ControlPlane } from "./control-plane.ts";
import { ask, type Kubelet } from "./kubelet.ts";

export const SLOWLY = { ...LONG_WAIT, pollMs: 250 };

/** Returns what the tests see of the pods, and what they wait for. */
export function watch(plane: ControlPlane, kubelet: Kubelet) {
  const containerOf = (name: string) => kubelet.get(name).pod.spec.containers[0];
  const page = (name: string, path?: string) => ask(kubelet.get(name), containerOf(name).livenessProbe as Probe, path);
  const guardLog = () => kubelet.get("bank-guard").child?.stdout.trim().split("\n").at(-1);
  return {
    page,
    imagesOf: (names: readonly string[]) => names.map((name) => containerOf(name).image),
    ready: (names: readonly string[], image: string) =>
      eventually(() => {
        for (const name of names)
          expect([kubelet.get(name).isReady, containerOf(name).image], name).toEqual([true, image]);
      }, SLOWLY),
    /** Waits until the pod is alive in this phase, but not ready. */
    idles: (name: string, phase: string) =>
      eventually(async () => {
        const { status, body } = await page(name);
        expect([status, JSON.parse(body).phase, kubelet.get(name).isReady]).toEqual([200, phase, false]);
      }, SLOWLY),
    evictable: (name: string, may: boolean) =>
      eventually(async () => expect(await plane.mayEvict(name)).toBe(may), SLOWLY),
    /** Waits until the guard of this image has seen the pod or replicas that `cause` names. */
    guardNames: (image: string, cause: string) =>
      eventually(() =>
        expect([containerOf("bank-guard").image, guardLog()]).toEqual([image, expect.stringContaining(cause)]),
      ),
  };
}
