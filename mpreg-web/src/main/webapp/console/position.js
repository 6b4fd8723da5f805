// A position in a stream, as people type it.
const AGE_MS = { s: 1000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000 };
const TIME = /^(?:(\d{4}-\d\d-\d\d)[ t]?)?(\d\d:\d\d(?::\d\d(?:\.\d+)?)?)?(z|[+-]\d\d:\d\d)?$/;

function today(zone) {
  if (!zone) return new Date().toLocaleDateString("sv");
  const aheadMs = -Date.parse(`1970-01-01T00:00${zone.toUpperCase()}`);
  return new Date(Date.now() + aheadMs).toJSON()?.slice(0, 10);
}

function instantOf(text) {
  const [, amount, unit] = text.match(/^(\d+(?:\.\d+)?) *(s|m|min|h|d)(?: ago)?$/) ?? [];
  if (unit) return Math.max(0, Date.now() - amount * AGE_MS[unit]);
  const [, day, clock, zone = ""] = text.match(TIME) ?? [];
  // A Date would take 31 February as a day in March.
  if (day ? !new Date(day).toJSON()?.startsWith(day) : !clock) return Number.NaN;
  return Date.parse(`${day ?? today(zone)}T${clock ?? "00:00"}${zone.toUpperCase()}`);
}

/** Reads `first`, `next`, an offset, an age or a local time, and returns the field `from` of the protocol. */
export function position(typed) {
  const text = typed.toLowerCase();
  if (text === "first" || text === "next") return text.toUpperCase();
  if (/^\d{1,15}$/.test(text)) return { offset: Number(text) };
  const time = new Date(instantOf(text)).toJSON();
  if (!time)
    throw new Error(`"${typed}" is no position. Type first, next, an offset, an age such as 15m, or a time such as 2026-01-31 14:00.`);
  return { time };
}
