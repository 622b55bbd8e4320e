# Usage: receive.sh URL DATABASE. Copies the log into SQLite, in order and exactly once.
sql() { printf '%s\n' "$1" | sqlite3 -bail -cmd '.timeout 60000' "$database"; }
database=$2
sql 'CREATE TABLE IF NOT EXISTS log (id TEXT, message TEXT)' || exit
while sleep 1; do
  after=$(sql 'SELECT id FROM log ORDER BY rowid DESC LIMIT 1') || exit
  curl -sN "$1/events?after=${after:-0}" | while IFS= read -r line; do
    case $line in
      'event: failure') read -r line; printf '%s\n' "$line" >&2; exit 1 ;;
      'data: '*)
        data=$(printf '%s' "${line#data: }" | sed "s/'/''/g")
        sql "INSERT INTO log SELECT data ->> 'id', data -> 'event' FROM (SELECT '$data' AS data)" || exit ;;
    esac
  done || exit
done
