/** The demo's buttons. Each stays in place and only changes its text, so that it keeps the keyboard's focus. */
import { useRef, useState } from "preact/hooks";
import type { JSX } from "preact";
import { LIES, type DemoAction, type DemoReplica, type Lie } from "../src/gateway/api.ts";
import { post } from "./gateway.ts";
import { demo } from "./live.ts";
import { Problem } from "./parts.tsx";

const LIE_NAMES: Readonly<Record<Lie, string>> = {
  equivocate: "Equivocate",
  "forge-reply": "Forge answers",
  "corrupt-state": "Corrupt state transfers",
};
const REPAIRS: readonly DemoAction[] = ["start", "resume", "reconnect"];

export function Buttons({ replica, state, cutOff, lie }: DemoReplica): JSX.Element {
  const [problem, setProblem] = useState<unknown>(undefined);
  const [isChoosing, setChoosing] = useState(false);
  const opener = useRef<HTMLButtonElement>(null);
  const runs = state === "running";
  const act = (action: DemoAction): void => {
    setProblem(undefined);
    post(`demo/replicas/${replica}`, { action }).catch(setProblem);
  };
  const button = (action: DemoAction, text: string, isPossible: boolean = runs): JSX.Element => (
    <button
      type="button"
      class={REPAIRS.includes(action) ? "small primary" : "small"}
      aria-disabled={!isPossible}
      onClick={() => isPossible && act(action)}
    >
      {text}
    </button>
  );
  const toggle = (): void => (lie === undefined ? setChoosing(!isChoosing) : act("be-honest"));
  const close = (): void => {
    opener.current?.focus();
    setChoosing(false);
  };
  const choose = (chosen: Lie): void => {
    close();
    act(chosen);
  };
  return (
    <div
      class="buttons"
      role="group"
      aria-label={`Break replica ${replica}`}
      onKeyDown={({ key }) => isChoosing && key === "Escape" && close()}
    >
      {state === "killed"
        ? button("start", "Start again", true)
        : button("kill", state === "starting" ? "Starting…" : "Kill")}
      {state === "paused" ? button("resume", "Resume", true) : button("pause", "Pause")}
      {cutOff ? button("reconnect", "Reconnect") : button("cut-off", "Cut off")}
      <button
        ref={opener}
        type="button"
        class={lie === undefined ? "small" : "small primary"}
        aria-disabled={!runs}
        aria-expanded={lie === undefined ? isChoosing : undefined}
        onClick={() => runs && toggle()}
      >
        {lie === undefined ? "Make it Byzantine…" : "Make it honest"}
      </button>
      {isChoosing &&
        runs &&
        LIES.map((each) => (
          <button type="button" key={each} class="small choice" onClick={() => choose(each)}>
            {LIE_NAMES[each]}
          </button>
        ))}
      {problem !== undefined && <Problem error={problem} />}
    </div>
  );
}

/** Kills the primary. While a replica is dead, it starts that one instead, so a second click keeps the quorum. */
export function KillPrimary({ primary }: { readonly primary: number }): JSX.Element {
  const [problem, setProblem] = useState<unknown>(undefined);
  const replicas = demo.value?.replicas ?? [];
  const down = replicas.find(({ state }) => state === "killed" || state === "starting");
  const isPossible = down === undefined ? replicas[primary]?.state === "running" : down.state === "killed";
  const act = (): void => {
    setProblem(undefined);
    const action: DemoAction = down === undefined ? "kill" : "start";
    post(`demo/replicas/${down?.replica ?? primary}`, { action }).catch(setProblem);
  };
  const repair = down?.state === "killed" ? `Start replica ${down.replica} again` : "Starting…";
  return (
    <>
      <button type="button" class="primary" aria-disabled={!isPossible} onClick={() => isPossible && act()}>
        {down === undefined ? "Kill the primary" : repair}
      </button>
      {problem !== undefined && <Problem error={problem} />}
    </>
  );
}

export function Reset(): JSX.Element {
  const [problem, setProblem] = useState<unknown>(undefined);
  const reset = (): void => {
    setProblem(undefined);
    post("demo/reset", {}).catch(setProblem);
  };
  return (
    <div class="reset">
      <button type="button" class="small" onClick={reset}>
        Reset
      </button>{" "}
      <span class="soft">It ends all faults and clears the reports of lies. The payments stay.</span>
      {problem !== undefined && <Problem error={problem} />}
    </div>
  );
}
