import { csvRows, type CsvRow } from "../src/csv/parse.ts";

/** Returns the well-formed rows of a comma-separated text. */
export const rowsOf = (text: string): readonly CsvRow[] => [...csvRows([text]).filter((row) => "cells" in row)];
