// Reads JSON without losing digits: JSON.parse rounds long numbers and drops zeros at the end of a fraction.
const STRING = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`;
const STRING_OR_NUMBER = new RegExp(String.raw`${STRING}|-?\d[\d.eE+-]*`, "g");
const STRING_OR_PUNCTUATION = new RegExp(String.raw`${STRING}|[{}[\],:]`, "g");

const isLongNumber = (text) => /^-?\d+$/.test(text) && !Number.isSafeInteger(Number(text));

/** Parses a reply; a long number becomes the string of its digits. */
export const parseReply = (text) => JSON.parse(text.replace(STRING_OR_NUMBER, (token) => (isLongNumber(token) ? `"${token}"` : token)));

/** Parses a frame, or an array of frames; each `payload` becomes the string of its JSON text. */
export function parseFrames(text) {
  const frameDepth = text.startsWith("[") ? 2 : 1;
  const pieces = [];
  let depth = 0;
  let copied = 0;
  let inPayload = false;
  let previous;
  for (const { 0: token, index } of text.matchAll(STRING_OR_PUNCTUATION)) {
    if (depth === frameDepth && token === ":" && previous === '"payload"') {
      pieces.push(text.slice(copied, index + 1));
      [copied, inPayload] = [index + 1, true];
    } else if (depth === frameDepth && inPayload && (token === "," || token === "}")) {
      pieces.push(JSON.stringify(text.slice(copied, index)));
      [copied, inPayload] = [index, false];
    }
    if (token === "{" || token === "[") depth++;
    if (token === "}" || token === "]") depth--;
    previous = token;
  }
  return JSON.parse(pieces.join("") + text.slice(copied));
}
