/** Removes from answers what differs between two correct servers: ids and the values of indexes. */
const ID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;

/** Gives each id the number of its first appearance, so that two servers' ids can be compared. */
export class Ids {
  readonly #seen: string[] = [];

  hide(text: string): string {
    return text.replace(
      ID,
      (id) => `<id ${this.#seen.includes(id) ? this.#seen.indexOf(id) : this.#seen.push(id) - 1}>`,
    );
  }

  reveal(text: string): string {
    return text.replace(/<id (\d+)>/g, (_, number) => this.#seen[Number(number)]!);
  }
}

/** Keeps of the indexes only whether a record has changed since it was created. */
export function withoutIndexes(_name: string, value: unknown): unknown {
  if (typeof value === "string") return value.replace(/modify index \d+ != \d+/, "modify index differs");
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  const { CreateIndex, ModifyIndex, Index, ...rest } = value as Record<string, number>;
  const isNode = "Node" in rest && "Address" in rest && !("ServiceID" in rest);
  return {
    ...rest,
    ...(ModifyIndex && !isNode && { hasChanged: ModifyIndex > CreateIndex! }),
    ...(Index && { Index: "set" }),
  };
}
