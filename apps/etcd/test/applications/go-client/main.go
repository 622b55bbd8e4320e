// This program uses the locks, elections and STM of etcd's Go client, and prints what it observes.
// Its argument is the address of the server.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const workers, rounds = 4, 10

var ctx = context.Background()

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

// inParallel runs work several times in each of several sessions.
func inParallel(client *clientv3.Client, work func(*concurrency.Session)) {
	var group sync.WaitGroup
	for range workers {
		group.Go(func() {
			session := must(concurrency.NewSession(client))
			for range rounds {
				work(session)
			}
			check(session.Close())
		})
	}
	group.Wait()
}

func number(client *clientv3.Client, key string) int {
	return must(strconv.Atoi(string(must(client.Get(ctx, key)).Kvs[0].Value)))
}

// countUnderLock would lose increments if two sessions ever held the lock together.
func countUnderLock(client *clientv3.Client) {
	must(client.Put(ctx, "count", "0"))
	inParallel(client, func(session *concurrency.Session) {
		mutex := concurrency.NewMutex(session, "lock")
		check(mutex.Lock(ctx))
		must(client.Put(ctx, "count", strconv.Itoa(number(client, "count")+1)))
		check(mutex.Unlock(ctx))
	})
	fmt.Println("count:", number(client, "count"))
}

func outliveHolder(client *clientv3.Client) {
	holder := must(concurrency.NewSession(client, concurrency.WithTTL(5)))
	check(concurrency.NewMutex(holder, "abandoned").Lock(ctx))
	waiter := concurrency.NewMutex(must(concurrency.NewSession(client)), "abandoned")
	fmt.Println("while it is held:", waiter.TryLock(ctx))
	holder.Orphan()
	check(waiter.Lock(ctx))
	fmt.Println("lease of the earlier holder:", must(client.TimeToLive(ctx, holder.Lease())).TTL)
}

func elect(client *clientv3.Client) {
	first := concurrency.NewElection(must(concurrency.NewSession(client)), "chair")
	second := concurrency.NewElection(must(concurrency.NewSession(client)), "chair")
	check(first.Campaign(ctx, "first"))
	leaders := second.Observe(ctx)
	printLeader := func() { fmt.Println("leader:", string((<-leaders).Kvs[0].Value)) }
	printLeader()
	go func() { check(second.Campaign(ctx, "second")) }()
	check(first.Proclaim(ctx, "first again"))
	printLeader()
	check(first.Resign(ctx))
	printLeader()
}

func transfer(client *clientv3.Client) {
	must(client.Put(ctx, "from", "100"))
	must(client.Put(ctx, "to", "0"))
	inParallel(client, func(*concurrency.Session) {
		must(concurrency.NewSTM(client, func(stm concurrency.STM) error {
			stm.Put("from", strconv.Itoa(must(strconv.Atoi(stm.Get("from")))-1))
			stm.Put("to", strconv.Itoa(must(strconv.Atoi(stm.Get("to")))+1))
			return nil
		}))
	})
	fmt.Println("accounts:", number(client, "from"), number(client, "to"))
}

func main() {
	time.AfterFunc(2*time.Minute, func() { log.Fatal("the program has not finished within two minutes") })
	client := must(clientv3.New(clientv3.Config{Endpoints: os.Args[1:]}))
	countUnderLock(client)
	outliveHolder(client)
	elect(client)
	transfer(client)
}
