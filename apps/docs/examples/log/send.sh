# Usage: send.sh URL NAME < lines of JSON. Appends each line to the log once, even if you run it again.
number=0
while IFS= read -r line; do
  number=$((number + 1))
  curl -sSf --retry 100 --retry-all-errors --retry-delay 1 --data-raw "$line" "$1/submit" \
    -H 'content-type: application/json' -H "idempotency-key: $2-$number" || exit
done
