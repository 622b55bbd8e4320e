"""Usage: submit.py URL CLUSTER_FILE OPERATION. Submits the operation, and prints its result only if it is proven."""

import base64
import json
import sys
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from narses_verify import Refusal, read_cluster, same_json, verify_receipt

url, cluster_file, operation = sys.argv[1:]
cluster = read_cluster(Path(cluster_file))  # Never take this file from the gateway.

request = Request(f"{url}/submit?receipt=true", operation.encode(), {"content-type": "application/json"})
try:
    answer = json.load(urlopen(request, timeout=60))
except HTTPError as error:
    answer = json.load(error)["error"]  # A refusal has a receipt too, if the cluster has ordered it.
if "receipt" not in answer:
    sys.exit(f"The answer has no receipt, so it proves nothing: {json.dumps(answer)}")

try:
    proven = verify_receipt(cluster, base64.b64decode(answer["receipt"]))
except Refusal as refusal:
    sys.exit(f"The receipt is refused by {refusal}")
if proven["kind"] != "apply" or not same_json(proven["operation"], json.loads(operation)):
    sys.exit("The receipt is genuine, but it belongs to another operation.")
if "endedEpoch" in proven:
    sys.exit("The receipt is signed with retired keys.")

print(json.dumps(proven["result"]))
sys.exit(0 if proven["result"]["status"] == "ok" else 1)
