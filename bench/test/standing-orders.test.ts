import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readOrders, standingOrders } from "../src/load/standing-orders.ts";
import { temporaryDirectory } from "../../test/support/directories.ts";

test("a file of orders is repeated for each month with new ids, and a file with another layout is refused", () => {
  const directory = temporaryDirectory();
  const file = join(directory, "orders.csv");
  const header = "order_id,account_from,bank_to,account_to,amount,purpose";
  writeFileSync(file, `\ufeff${header}\r\n70,1,AB,9,2.50,HH\r\n\r\n71,2,CD,8,.80,\r\n`);
  expect(standingOrders(readOrders(file), 1, 2)).toBe(
    `${header}\n3,1,AB,9,2.50,HH\n4,2,CD,8,.80,\n5,1,AB,9,2.50,HH\n6,2,CD,8,.80,\n`,
  );
  writeFileSync(file, "from,to,amount\na,b,1\n");
  expect(() => readOrders(file)).toThrow(`${file} must have the line "${header}"`);
  writeFileSync(file, `${header}\n,,,,,\n7,1,AB,9,abc,HH\n`);
  expect(() => readOrders(file)).toThrow('"7,1,AB,9,abc,HH" is not a valid order');
});
