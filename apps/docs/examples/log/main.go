// Usage: go run main.go URL KEY MESSAGE. Appends the message once, and prints the log up to it.
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
)

func check[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func send(request *http.Request) io.Reader {
	response := check(http.DefaultClient.Do(request))
	if response.StatusCode != http.StatusOK {
		log.Fatal(string(check(io.ReadAll(response.Body))))
	}
	return response.Body
}

func main() {
	url, key, message := os.Args[1], os.Args[2], os.Args[3]
	submit := check(http.NewRequest("POST", url+"/submit", bytes.NewReader(check(json.Marshal(message)))))
	submit.Header.Set("Content-Type", "application/json")
	submit.Header.Set("Idempotency-Key", key)
	var answer struct{ Result int }
	check(0, json.NewDecoder(send(submit)).Decode(&answer))

	lines := bufio.NewReader(send(check(http.NewRequest("GET", url+"/events?from=1", nil))))
	for printed := 0; printed < answer.Result; {
		if data, found := bytes.CutPrefix(check(lines.ReadBytes('\n')), []byte("data: ")); found {
			fmt.Print(string(data))
			printed++
		}
	}
}
