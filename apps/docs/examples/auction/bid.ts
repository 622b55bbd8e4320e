import { connect, NarsesError } from "narses";
import { requireNewFile, saveReceipt } from "narses/cli";
import { app } from "./app.ts";
import { takePart } from "./bidder.ts";

const [company = "", lot = "", text = ""] = process.argv.slice(2);
const amount = Number(text);
if (!Number.isSafeInteger(amount) || amount < 1) throw new RangeError("usage: bid.ts COMPANY LOT WHOLE_AMOUNT");
const file = `${lot}-${company}.receipt`;
requireNewFile(file);

const client = await connect({ cluster: "cluster/cluster.json", key: `${company}.key`, app });
try {
  const { result, receipt } = await takePart(client, { lot, company, amount });
  saveReceipt(file, receipt, client.epochs.file);
  const { winner } = result;
  console.log(winner === null ? "nobody wins" : `${winner.company} wins with ${winner.amount}`, `(${file})`);
} catch (error) {
  if (!(error instanceof NarsesError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
} finally {
  await client.close();
}
