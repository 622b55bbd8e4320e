"""Usage: send.py URL NAME < lines. Appends each line to the log once, even if you run it again."""
import http.client, json, sys, time, urllib.error, urllib.request

url, name = sys.argv[1:]
for number, line in enumerate(sys.stdin):
    headers = {"content-type": "application/json", "idempotency-key": f"{name}-{number}"}
    request = urllib.request.Request(f"{url}/submit", json.dumps(line.rstrip("\n")).encode(), headers)
    while True:
        try:
            print(json.load(urllib.request.urlopen(request, timeout=60))["result"], flush=True)
            break
        except (OSError, http.client.HTTPException) as error:
            if isinstance(error, urllib.error.HTTPError) and error.code < 500:
                sys.exit(error.read().decode())
            time.sleep(1)  # The key makes a retry safe.
