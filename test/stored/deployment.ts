/**
 * Makes a small deployment in this process, and reads each of its stores as a user does. Both of its clusters have one
 * replica, so that no peer can outvote a wrong answer.
 */
import { once } from "node:events";
import { cpSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { receiptText } from "@narses/cli";
import { silentLogger } from "@narses/runtime";
import { connect, follow, NarsesError, startReplica, type StateMachine } from "narses";
import { expect } from "vitest";
import { loadRegistrations, saveRegistrations } from "../../apps/consul/src/agent/files.ts";
import { runCommandLine as ledger } from "../../apps/ledger/src/cli/program.ts";
import { runCommandLine as narses } from "../../packages/cli/src/command-line.ts";
import { Site } from "../../packages/cli/test/site.ts";
import { writeScrubPlace } from "../../packages/host/src/repair/scrub-place.ts";
import { writeJournal, type JournalEntry } from "../support/key-journal.ts";
import { until } from "../support/wait.ts";

type Program = typeof narses;
type Json = Readonly<Record<string, unknown>>;

interface Server {
  readonly url: string;
  /** A gateway of a cluster that is not open makes a token. */
  readonly token: string;
  stop(): Promise<unknown>;
}

/** An operation stores a note that is long enough for the page log. A question returns all notes. */
const app: StateMachine = {
  apply(_operation, { store }) {
    const count = Number(store.get("count") ?? 0);
    store.put(`note/${count}`, `This is note ${count}. `.repeat(20));
    store.put("count", count + 1);
    return count;
  },
  query(_question, { store }) {
    return Array.from({ length: Number(store.get("count")) }, (_, index) => store.get(`note/${index}`) ?? null);
  },
};

/** Turns the JSON error of a command or a gateway into an exception with the same code. */
function errorIn(text: string): Error {
  const { error } = JSON.parse(text) as { readonly error: Json };
  return Object.assign(new Error(text), error);
}

async function request(url: string, options?: RequestInit): Promise<Json> {
  const response = await fetch(url, options);
  if (!response.ok) throw errorIn(await response.text());
  return (await response.json()) as Json;
}

/** The methods that read a store take its path below `site.root`, and throw the error that the product reports. */
export class Deployment {
  readonly site: Site = new Site();
  readonly #access = { cluster: this.site.path("notes/cluster.json"), key: this.site.path("notes/admin.key") };
  #bank: Server | undefined;
  #idempotencyKeys = 0;
  #lastNoteSeq = 0;
  #lastPaymentSeq = 0;

  /** Writes all files, and leaves every process stopped. */
  async create(): Promise<void> {
    await this.#createNotes();
    await this.#createBank();
    this.#createRegistrations();
    await this.stop();
    // A replica writes these files only if it happens to stop during a scrub.
    for (const store of ["state", "blocks"]) {
      writeScrubPlace(this.site.path(`notes/replica-0/data/scrub-place-${store}`), { part: 1, at: 2 });
    }
  }

  async #createNotes(): Promise<void> {
    const { site } = this;
    const parameters = "--set checkpointInterval=8 --set logWindow=16 --set pipelineDepth=2";
    await this.run(`init @notes --replicas 1 --port ${await site.port()} ${parameters}`);
    await site.start("notes", { app });
    await site.change("notes", "--set pipelineDepth=3", ["notes/replica-0/replica.key"]);
    // LevelDB turns its log into a table when it opens, so two runs leave data in both.
    for (const keys of [3, 6]) {
      await site.stop();
      await site.start("notes", { app });
      await this.#fillJournal(keys);
      this.#lastNoteSeq = (await site.submit("notes", 10)).seq;
      await site.stable(this.#lastNoteSeq - 7);
      await this.readMirror("mirror");
    }
    await this.run("submit 0 --dir @notes --receipt @note.receipt");
    await this.run("archive @archive --dir @notes");
    await this.run("snapshot save @notes.snapshot --dir @notes");
    await this.run("cluster plan @next.plan --dir @notes --set pipelineDepth=4");
    await this.run("cluster sign @next.plan --dir @notes --home @notes/replica-0");
  }

  /** Submits further operations, and stores their receipts in a gateway's journal until that has `keys` keys. */
  async #fillJournal(keys: number): Promise<void> {
    await using client = await connect(this.#access);
    const entries: Record<string, JournalEntry> = {};
    for (; this.#idempotencyKeys < keys; this.#idempotencyKeys++) {
      const { receipt } = await client.submit(0);
      entries[`key-${this.#idempotencyKeys}`] = { value: 0, receipt: receiptText(receipt, client.epochs.file) };
    }
    await writeJournal(this.site.path("keys"), client.epochs.clusterId, entries);
  }

  async #createBank(): Promise<void> {
    await this.run(`init @bank --replicas 1 --port ${await this.site.port()}`, ledger);
    await this.#startBank();
    await this.run("account create alice --asset EUR --opening 100 --dir @bank", ledger);
    await this.run("account create bob --dir @bank", ledger);
    for (const payments of [3, 6]) {
      for (const amount of [1, 2, 3]) {
        const { seq } = await this.run(`transfer alice bob ${amount} EUR --dir @bank`, ledger);
        this.#lastPaymentSeq = Number(seq);
      }
      expect(await this.readStatement("history")).toHaveLength(payments);
    }
  }

  #createRegistrations(): void {
    const home = this.site.path("consul");
    const sample = new URL("../../apps/consul/test/service/registrations-1.json", import.meta.url);
    mkdirSync(home);
    cpSync(sample, join(home, "registrations.json"));
    saveRegistrations(home, loadRegistrations(home));
  }

  async #startBank(): Promise<void> {
    this.#bank = await this.#serve("start --home @bank/replica-0 --log-level silent", ledger);
  }

  async start(): Promise<void> {
    await this.site.start("notes", { app });
    await this.#startBank();
  }

  async stop(): Promise<void> {
    await this.#bank?.stop();
    await this.site.stop();
  }

  /** Runs a command to its end, and returns its JSON document. */
  async run(line: string, program: Program = narses): Promise<Json> {
    const { output, ended } = this.#launch(line, program, new AbortController().signal);
    await ended;
    return output;
  }

  #launch(line: string, program: Program, signal: AbortSignal): { output: Promise<Json>; ended: Promise<void> } {
    const stdout = new PassThrough();
    const output = once(stdout, "data").then(([text]) => JSON.parse(String(text)) as Json);
    let lastError = "";
    const stderr = {
      write(text: string): void {
        lastError = text;
      },
    };
    const ended = program(this.site.argv(`${line} --json`), { stdout, stderr, env: {}, signal }).then((exit) => {
      if (exit !== 0) throw errorIn(lastError);
    });
    return { output, ended };
  }

  async #serve(line: string, program: Program): Promise<Server> {
    const stopping = new AbortController();
    const { output, ended } = this.#launch(line, program, stopping.signal);
    await Promise.race([output, ended]);
    const { url, token } = await output;
    return {
      url: String(url),
      token: String(token),
      stop() {
        stopping.abort();
        return ended;
      },
    };
  }

  /** Starts a replica in place of the stopped one, and returns its notes and its blocks. */
  async readReplica(home: string): Promise<unknown> {
    const replica = await startReplica({ home: this.site.path(home), app, logger: silentLogger });
    const running = new AbortController();
    void replica.stopped.then((error) => running.abort(error));
    try {
      return await this.#readNotesAndBlocks(running.signal);
    } catch (error) {
      // A client may only time out. The operator then needs the replica's own report of the damage.
      running.signal.throwIfAborted();
      const { damage } = replica.status();
      if (damage === undefined || damage.repaired) throw error;
      throw new NarsesError("DATA_CORRUPT", damage.what, {});
    } finally {
      await replica.stop();
    }
  }

  async #readNotesAndBlocks(signal: AbortSignal): Promise<unknown> {
    const client = await connect({ ...this.#access, app });
    try {
      const { result: notes } = await client.query(null, { signal });
      const operations = [];
      for await (const block of client.blocks({ from: 1, to: this.#lastNoteSeq, signal }))
        operations.push(block.operations);
      return { notes, operations };
    } finally {
      await client.close();
    }
  }

  /** Continues an archive, which takes its lock and its key, and then verifies all of it. */
  async readArchive(directory: string): Promise<unknown> {
    await this.run(`archive @${directory} --dir @notes`);
    return this.run(`verify chain --archive @${directory} --dir @notes`);
  }

  async readMirror(directory: string): Promise<unknown> {
    const mirror = await follow({ ...this.#access, app, dir: this.site.path(directory), logger: silentLogger });
    try {
      // The read that finds the damage fails, and the next one waits for the repair.
      const { result } = await mirror.query(null).catch((error: unknown) => {
        expect(error).toMatchObject({ code: "UNAVAILABLE" });
        return mirror.query(null);
      });
      return result;
    } finally {
      await mirror.close();
    }
  }

  /** Submits one operation for each idempotency key. A key that the gateway has forgotten gets a new result. */
  async submitWithKeys(state: string): Promise<unknown> {
    const gateway = await this.#serve(`serve --port 0 --dir @notes --state @${state}`, narses);
    try {
      const answers = [];
      for (let key = 0; key < this.#idempotencyKeys; key++) {
        const headers = { "content-type": "application/json", "idempotency-key": `key-${key}` };
        answers.push(await request(`${gateway.url}/submit`, { method: "POST", headers, body: "0" }));
      }
      return answers;
    } finally {
      await gateway.stop();
    }
  }

  /** Returns the payments of the first statement that claims to be complete. */
  async readStatement(state: string): Promise<unknown> {
    const gateway = await this.#serve(`serve --port 0 --dir @bank --state @${state}`, ledger);
    try {
      return await until("a statement without gaps", async () => {
        const url = `${gateway.url}/api/v1/accounts/bob/statement`;
        const headers = { authorization: `Bearer ${gateway.token}` };
        const { movements, through, gaps } = await request(url, { headers });
        const isComplete = Number(through) >= this.#lastPaymentSeq && (gaps as readonly unknown[]).length === 0;
        return isComplete && movements;
      });
    } finally {
      await gateway.stop();
    }
  }
}
