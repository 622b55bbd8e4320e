"""Give the reference verifier's verdict on many inputs in one process.

Each line of the standard input is the `input` of a test vector, with the text of its cluster file in place of the
name. Each line of the output is the verdict, in the form that `narses_verify.py --json` prints.
"""

import base64
import json
import sys
import tempfile
from functools import lru_cache
from pathlib import Path
from typing import Any

import narses_verify as verifier


def as_bytes(parts: str | list[str | tuple[str, int]]) -> bytes:
    if isinstance(parts, str):
        return base64.b64decode(parts)
    return b"".join(as_bytes(part) if isinstance(part, str) else as_bytes(part[0]) * part[1] for part in parts)


@lru_cache(maxsize=64)
def cluster_of(text: str, *link_files: str) -> verifier.Cluster:
    return verifier.verify_cluster(text.encode(), [file.encode() for file in link_files])


def prove_archive(cluster: verifier.Cluster, given: dict[str, Any]) -> verifier.Facts:
    with tempfile.TemporaryDirectory(prefix="narses-archive-") as directory:
        for name, content in given["files"].items():
            Path(directory, name).write_bytes(as_bytes(content))
        receipt_file = as_bytes(given["receiptFile"]) if "receiptFile" in given else None
        return verifier.verify_archive(cluster, Path(directory), receipt_file)[0]


def prove(given: dict[str, Any]) -> verifier.Facts:
    form = given["form"]
    if form == "signature":
        return verifier.verify_signature(*(as_bytes(given[name]) for name in ("publicKey", "message", "signature")))
    if form == "value":
        return {"value": verifier.json_form(verifier.decode_value(as_bytes(given["bytes"])))}
    cluster = cluster_of(given["cluster"], *given.get("linkFiles", []))
    if form == "cluster":
        return verifier.cluster_facts(cluster)
    if form == "chain":
        parent = bytes.fromhex(given["parent"]) if "parent" in given else verifier.ZERO
        return verifier.verify_chain(cluster, map(as_bytes, given["blocks"]), parent)
    if form == "archive":
        return prove_archive(cluster, given)
    verify = {
        "receipt": verifier.verify_receipt,
        "receipt-file": verifier.verify_receipt_file,
        "state": verifier.verify_state,
        "state-file": verifier.verify_state_file,
        "range": verifier.verify_range,
    }[form]
    return verify(cluster, as_bytes(given["bytes"]))


def verdict_on(given: dict[str, Any]) -> dict[str, Any]:
    try:
        return {"valid": True, "proves": prove(given)}
    except verifier.Refusal as refusal:
        return {"valid": False, "refusedBy": refusal.label, "reason": refusal.reason}
    except Exception as error:
        return {"crash": repr(error)}


if __name__ == "__main__":
    for line in sys.stdin.buffer:
        print(json.dumps(verdict_on(json.loads(line))), flush=True)
