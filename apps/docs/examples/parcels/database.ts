/** The application's database, which is SQLite or PostgreSQL. This file knows nothing of Narses. */
import Sqlite from "libsql";
import pg from "pg";

/** Runs one statement. Its parameters are $1, $2 and so on, each used once and in order. */
export type Sql = <Row = unknown>(text: string, ...values: (string | number)[]) => Promise<Row[]>;

export interface Database {
  readonly sql: Sql;
  transaction<T>(work: (sql: Sql) => Promise<T>): Promise<T>;
}

async function inTransaction<T>(sql: Sql, work: (sql: Sql) => Promise<T>): Promise<T> {
  await sql("BEGIN");
  try {
    const result = await work(sql);
    await sql("COMMIT");
    return result;
  } catch (error) {
    await sql("ROLLBACK").catch(() => undefined);
    throw error;
  }
}

function sqlite(path: string): Database {
  const connection = new Sqlite(path);
  connection.exec("PRAGMA journal_mode = WAL; PRAGMA busy_timeout = 5000");
  const sql: Sql = async (text, ...values) => connection.prepare(text.replaceAll(/\$\d/g, "?")).all(values) as [];
  // SQLite answers at once, so no other request runs in the middle of a transaction.
  return { sql, transaction: (work) => inTransaction(sql, work) };
}

function postgres(connectionString: string): Database {
  const pool = new pg.Pool({ connectionString, allowExitOnIdle: true });
  // A lost connection also fails its next statement, and is handled there.
  pool.on("error", () => undefined).on("connect", (connection) => connection.on("error", () => undefined));
  const sqlOn =
    (connection: pg.Pool | pg.PoolClient): Sql =>
    async (text, ...values) =>
      (await connection.query(text, values)).rows as [];
  return {
    sql: sqlOn(pool),
    async transaction(work) {
      const connection = await pool.connect();
      return inTransaction(sqlOn(connection), work).finally(() => connection.release());
    },
  };
}

/** Opens a postgres:// address, or else the path of a SQLite file. */
export async function openDatabase(address: string): Promise<Database> {
  const database = /^postgres(?:ql)?:\/\//.test(address) ? postgres(address) : sqlite(address);
  await database.sql("CREATE TABLE IF NOT EXISTS parcels (id TEXT PRIMARY KEY, contents TEXT, holder TEXT)");
  await database.sql("CREATE TABLE IF NOT EXISTS history (number INTEGER PRIMARY KEY, parcel TEXT, holder TEXT)");
  await database.sql("CREATE INDEX IF NOT EXISTS history_of_parcel ON history (parcel)");
  await database.sql("CREATE TABLE IF NOT EXISTS progress (id INTEGER PRIMARY KEY, seq BIGINT, position TEXT)");
  await database.sql("INSERT INTO progress VALUES (1, 0, NULL) ON CONFLICT DO NOTHING");
  return database;
}
