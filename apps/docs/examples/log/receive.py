"""Usage: receive.py URL DATABASE. Copies the log into SQLite, in order and exactly once."""
import http.client, json, sqlite3, sys, time, urllib.error, urllib.request

url, path = sys.argv[1:]
db = sqlite3.connect(path, timeout=60)
db.execute("CREATE TABLE IF NOT EXISTS log (id TEXT, message TEXT)")
while True:
    # The last row is the cursor, so one transaction stores both.
    (after,) = db.execute("SELECT id FROM log ORDER BY rowid DESC LIMIT 1").fetchone() or ("0",)
    try:
        for line in urllib.request.urlopen(f"{url}/events?after={after}", timeout=60):
            if line.startswith(b"data: ") and line.endswith(b"\n"):
                data = json.loads(line[6:])
                if "id" not in data:
                    sys.exit(data["message"])
                with db:
                    db.execute("INSERT INTO log VALUES (?, ?)", (data["id"], json.dumps(data["event"])))
    except (OSError, http.client.HTTPException) as error:
        if isinstance(error, urllib.error.HTTPError) and error.code < 500:
            sys.exit(error.read().decode())
    time.sleep(1)
