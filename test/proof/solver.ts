/** Puts questions to Z3. */
import { init, killThreads, Z3_error_code } from "z3-solver";

export interface Question {
  readonly name: string;
  /** "unsat" proves that the assertions cannot all hold, and "sat" comes with an example in which they do. */
  readonly wanted: "sat" | "unsat";
  readonly lines: readonly string[];
}

export interface Verdict {
  /** False for any answer but the wanted one. That includes "unknown", which is also the answer after a timeout. */
  readonly passed: boolean;
  readonly answer: string;
  readonly example: string | undefined;
}

export interface Solver {
  ask(question: Question, timeoutMs?: number): Promise<Verdict>;
  close(): Promise<void>;
}

/** The time for one question. It is generous, because a busy machine must not fail the proof. */
const TIMEOUT_MS = 180_000;

export async function startSolver(): Promise<Solver> {
  const { Z3, em } = await init();
  async function ask({ name, wanted, lines }: Question, timeoutMs: number = TIMEOUT_MS): Promise<Verdict> {
    const config = Z3.mk_config();
    Z3.set_param_value(config, "timeout", String(timeoutMs));
    const context = Z3.mk_context(config);
    const solver = Z3.mk_solver(context);
    Z3.solver_inc_ref(context, solver);
    try {
      // The asynchronous `eval_smtlib2_string` has reported a syntax error in valid input.
      Z3.solver_from_string(context, solver, lines.join("\n"));
      const error = Z3.get_error_code(context);
      if (error !== Z3_error_code.Z3_OK) throw new SyntaxError(`${name}: ${Z3.get_error_msg(context, error)}`);
      const known = ["unsat", undefined, "sat"][1 + (await Z3.solver_check(context, solver))];
      const answer = known ?? `unknown (${Z3.solver_get_reason_unknown(context, solver)})`;
      const example = answer === "sat" ? Z3.model_to_string(context, Z3.solver_get_model(context, solver)) : undefined;
      return { passed: answer === wanted, answer, example };
    } finally {
      Z3.solver_dec_ref(context, solver);
      Z3.del_context(context);
      Z3.del_config(config);
    }
  }
  return { ask, close: () => killThreads(em) };
}
