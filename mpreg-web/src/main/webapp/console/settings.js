// The settings of a queue, as people edit them.

function typed(text, before) {
  // A reply has a number beyond 2^53 as the string of its digits.
  if (/^\d{16,}$/.test(before)) return Number(text);
  return { boolean: text === "true", string: text }[typeof before] ?? Number(text);
}

/** Returns those texts of a form that differ from the settings, each with the type of its setting. */
export function changedSettings(settings, texts) {
  const changed = Object.entries(texts).filter(([name, text]) => text !== "" && text !== String(settings[name]));
  return Object.fromEntries(changed.map(([name, text]) => [name, typed(text, settings[name])]));
}
