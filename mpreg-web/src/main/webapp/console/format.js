// Numbers, sizes and times as text. A missing value is an empty string.
const optional = (format) => (value) => (value === undefined || value === null ? "" : format(value));

export const number = optional((value) =>
  value.toLocaleString("en-US", { maximumFractionDigits: value < 10 ? 1 : 0 }).replaceAll(",", "\u202f"),
);

const scaled = (units) =>
  optional((value) => {
    const [unit, size] = Object.entries(units).findLast(([, size], index) => value >= size || index === 0);
    return `${number(value / size)} ${unit}`;
  });

export const bytes = scaled({ B: 1, KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30, TiB: 2 ** 40 });
export const duration = scaled({ ms: 1, s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 });
export const percent = (share) => (Number.isFinite(share) ? `${number(share * 100)} %` : "–");
export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? "" : "s"}`;
export const list = (items = []) => items.filter(Boolean).join(", ");
export const words = (constant) => constant.toLowerCase().replaceAll("_", " ");
export const shortened = (text, length) => (text.length > length ? `${text.slice(0, length - 1)}…` : text);

/** The local time, with the date unless it is today. Swedish notation is ISO 8601. */
export const time = optional((instant) => new Date(instant).toLocaleString("sv").replace(`${new Date().toLocaleDateString("sv")} `, ""));
