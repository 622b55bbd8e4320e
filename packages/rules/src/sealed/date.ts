/** A `Date` without a clock, whose local time is UTC, and which parses only the forms that the language defines. */
import { CLOCK, forbid, forbidden, LOCALE } from "./forbidden.ts";

const RealDate = Date;
const real = RealDate.prototype;
const MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ");

const TIME = String.raw`(?<hour>\d\d):(?<minute>\d\d)`;
const ISO = new RegExp(
  String.raw`^(?<year>\d{4}|[+-]\d{6})(?:-(?<month>\d\d)(?:-(?<day>\d\d))?)?` +
    String.raw`(?:T${TIME}(?::(?<second>\d\d)(?:\.(?<fraction>\d+))?)?(?:Z|(?<sign>[+-])(?<zoneHour>\d\d):(?<zoneMinute>\d\d))?)?$`,
);
/** These read what `toUTCString` and `toString` write. */
const WRITTEN = [
  String.raw`^\w{3}, (?<day>\d\d) (?<name>\w{3}) (?<year>-?\d{4,6}) ${TIME}:(?<second>\d\d) GMT$`,
  String.raw`^\w{3} (?<name>\w{3}) (?<day>\d\d) (?<year>-?\d{4,6}) ${TIME}:(?<second>\d\d) GMT\+0000$`,
].map((source) => new RegExp(source));

/** The calendar repeats after 400 years, which keeps every intermediate time within the range of a date. */
const CYCLE_MS = 146_097 * 86_400_000;

function parse(text: string): number {
  const parts = [ISO, ...WRITTEN].map((form) => form.exec(text)?.groups).find(Boolean);
  if (parts === undefined || parts["year"] === "-000000") return NaN;
  const numberOf = (name: string, absent = 0): number => Number(parts[name] ?? absent);
  const month = parts["name"] === undefined ? numberOf("month", 1) - 1 : MONTHS.indexOf(parts["name"]);
  const cycles = Math.floor(numberOf("year") / 400) - 5;
  const day = new RealDate(RealDate.UTC(numberOf("year") - 400 * cycles, month, numberOf("day", 1)));
  const ms = Number((parts["fraction"] ?? "").slice(0, 3).padEnd(3, "0"));
  const time = ((numberOf("hour") * 60 + numberOf("minute")) * 60 + numberOf("second")) * 1_000 + ms;
  const isTime = time <= 86_400_000 && ["minute", "second", "zoneMinute"].every((name) => numberOf(name) < 60);
  if (day.getUTCMonth() !== month || !isTime || numberOf("zoneHour") > 23) return NaN;
  const offset = (parts["sign"] === "-" ? -1 : 1) * (numberOf("zoneHour") * 60 + numberOf("zoneMinute")) * 60_000;
  return new RealDate(day.getTime() + cycles * CYCLE_MS + time - offset).getTime();
}

function timeOf(args: readonly unknown[]): number {
  if (args.length === 0) return forbid("new Date()", CLOCK, 0);
  if (args.length > 1) return RealDate.UTC(...(args as [number, number]));
  const [value] = args;
  if (value instanceof RealDate) return real.getTime.call(value);
  const primitive: unknown = Object(value) === value ? toPrimitive(value as object) : value;
  return typeof primitive === "string" ? parse(primitive) : +(primitive as number);
}

function toPrimitive(value: object): unknown {
  const own = (value as { [Symbol.toPrimitive]?: (hint: string) => unknown })[Symbol.toPrimitive];
  // With the hint "number", this method of `Date` tries `valueOf` and then `toString` of any object.
  return own === undefined ? real[Symbol.toPrimitive].call(value, "number") : own.call(value, "default");
}

const INVALID = "Invalid Date";
const isValid = (date: Date): boolean => !Number.isNaN(real.getTime.call(date));

function dateText(date: Date): string {
  const [weekday = "", day, month, year] = real.toUTCString.call(date).split(" ");
  return `${weekday.slice(0, 3)} ${month} ${day} ${year}`;
}

const timeText = (date: Date): string => `${real.toUTCString.call(date).split(" ")[4]} GMT+0000`;

const LOCAL: ThisType<Date> & object = {
  getYear(): number {
    return real.getUTCFullYear.call(this) - 1_900;
  },
  getTimezoneOffset(): number {
    return isValid(this) ? 0 : NaN;
  },
  toDateString(): string {
    return isValid(this) ? dateText(this) : INVALID;
  },
  toTimeString(): string {
    return isValid(this) ? timeText(this) : INVALID;
  },
  toString(): string {
    return isValid(this) ? `${dateText(this)} ${timeText(this)}` : INVALID;
  },
};

const FIELD = /^([gs]et)(?:UTC)?(Date|Day|FullYear|Hours|Milliseconds|Minutes|Month|Seconds)$/;
const ZONELESS = ["getTime", "setTime", "toGMTString", "toISOString", "toJSON", "toUTCString", "valueOf"];

/** Returns undefined for every other method, also for one that a later Node adds. */
function methodOf(name: string): unknown {
  const [, verb, field] = FIELD.exec(name) ?? [];
  if (field !== undefined) return Reflect.get(real, `${verb}UTC${field}`);
  if (name.startsWith("toLocale")) return forbidden(`date.${name}`, LOCALE);
  if (Object.hasOwn(LOCAL, name)) return Reflect.get(LOCAL, name);
  return ZONELESS.includes(name) ? Reflect.get(real, name) : undefined;
}

const METHODS = Object.getOwnPropertyNames(real).map((name) => [name, methodOf(name)] as const);

/** Each instance of a file gets a class of its own, so that its polyfills reach no other. */
export function createDate(): DateConstructor {
  const own = function Date(...args: readonly unknown[]): unknown {
    const target = new.target as (() => unknown) | undefined;
    return target === undefined
      ? forbid("Date()", CLOCK, INVALID)
      : Reflect.construct(RealDate, [timeOf(args)], target);
  };
  const members = [...METHODS, ["constructor", own] as const];
  const descriptors = members.map(([name, value]) => [name, { value, writable: true, configurable: true }]);
  own.prototype = Object.create(real, Object.fromEntries(descriptors) as PropertyDescriptorMap) as object;
  const statics = {
    now: () => forbid("Date.now", CLOCK, 0),
    parse: (text: string) => parse(`${text}`),
    UTC: RealDate.UTC,
  };
  // A bundler may rename the function.
  Object.defineProperties(own, { name: { value: "Date" }, length: { value: 7 } });
  return Object.assign(own, statics) as unknown as DateConstructor;
}

/** Returns a `structuredClone` whose copies of dates are of this class. */
export const cloningWith =
  ({ prototype }: DateConstructor) =>
  <T>(value: T): T => {
    const copy = structuredClone(value);
    const objects = new Set<unknown>([copy]);
    for (const part of objects) {
      if (typeof part !== "object" || part === null || ArrayBuffer.isView(part)) continue;
      if (part instanceof RealDate) Object.setPrototypeOf(part, prototype);
      const members: readonly unknown[] =
        part instanceof Map || part instanceof Set ? [...part.entries()].flat() : Object.values(part);
      for (const member of members) if (typeof member === "object") objects.add(member);
    }
    return copy;
  };
