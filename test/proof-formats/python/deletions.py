"""Delete each check of the reference verifier in turn, and print what the test vectors notice.

A check is one call of `check`. The output is a JSON array with the effect of each deletion:

- "accepted": without the check, the verifier accepts an invalid vector.
- "refused otherwise": it accepts none, but a vector gets another label or ends in an exception.
- "unnoticed": every vector gets the same verdict as before.
"""

import ast
import json
import sys
import types
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import narses_verify
import verdicts

VERIFIER = Path(narses_verify.__file__)


def checks_in(tree: ast.Module) -> Iterator[tuple[ast.Expr, str, str]]:
    """Yield the statement, the label and the reason of each check."""
    for node in list(ast.walk(tree)):
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Call) and ast.unparse(node.value.func) == "check":
            label, _, reason = map(ast.unparse, node.value.args)
            yield node, label.split("'")[1], reason.removeprefix("f")[1:-1]


def use_verifier(tree: ast.Module) -> None:
    module = sys.modules["changed_verifier"] = types.ModuleType("changed_verifier")
    exec(compile(tree, VERIFIER, "exec"), vars(module))
    vars(verdicts)["verifier"] = module
    verdicts.cluster_of.cache_clear()


def refused_inputs() -> list[dict[str, Any]]:
    """Deleting a check cannot change the verdict on a valid vector, so this leaves those out."""
    file = json.loads(VERIFIER.with_name("vectors.json").read_bytes())
    inputs = [vector["input"] for vector in file["vectors"] if not vector["valid"]]
    return [given | {"cluster": file["clusters"].get(given.get("cluster"))} for given in inputs]


def effect_of_deleting(statement: ast.Expr, tree: ast.Module, refusals: list[tuple[dict[str, Any], Any]]) -> str:
    call = statement.value
    statement.value = ast.copy_location(ast.Constant(None), call)
    use_verifier(tree)
    statement.value = call
    effect = "unnoticed"
    for given, before in refusals:
        after = verdicts.verdict_on(given)
        if after.get("valid"):
            return "accepted"
        if after.get("refusedBy") != before["refusedBy"]:
            effect = "refused otherwise"
    return effect


def main() -> None:
    tree = ast.parse(VERIFIER.read_bytes())
    refusals = [(given, verdicts.verdict_on(given)) for given in refused_inputs()]
    assert all(verdict["valid"] is False for _, verdict in refusals)
    effects = []
    for statement, label, reason in checks_in(tree):
        # Only the vectors that this label refuses can change. The checks of K and G also refuse under other labels.
        own = [(given, verdict) for given, verdict in refusals if label[0] in "KG" or verdict["refusedBy"] == label]
        effects.append({"label": label, "reason": reason, "effect": effect_of_deleting(statement, tree, own)})
    print(json.dumps(effects))


if __name__ == "__main__":
    main()
