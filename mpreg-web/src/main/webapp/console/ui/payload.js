// Shows a payload as JSON, text or hex, and reads one from a form.
import { bytes } from "../format.js";
import { html, useState } from "../preact.js";
import { choice } from "./dialog.js";

export const PAYLOAD_LIMIT = 65_536;

function hex({ text, base64 }) {
  const content = base64 ? Uint8Array.from(atob(base64), (char) => char.charCodeAt(0)) : new TextEncoder().encode(text);
  return Array.from(content, (byte, at) => byte.toString(16).padStart(2, "0") + (at % 16 === 15 ? "\n" : " ")).join("");
}

/* Indents without parsing, which would round large numbers and fail on a truncated payload. */
function indented({ text }) {
  let depth = 0;
  const newLine = () => `\n${"  ".repeat(Math.min(Math.max(depth, 0), 20))}`;
  return text.replace(/"(?:\\.|[^"\\])*"?|\{\}|\[\]|[{}[\],:]|\s+/g, (token) => {
    if (token === "{" || token === "[") depth++;
    if (token === "}" || token === "]") depth--;
    if (/^[{[,]$/.test(token)) return token + newLine();
    if (/^[}\]]$/.test(token)) return newLine() + token;
    return token === ":" ? ": " : token.trim();
  });
}

export function Payload({ payload }) {
  const isText = payload.text !== undefined;
  const forms = {
    ...(isText && /json/.test(payload.contentType) && { JSON: indented }),
    ...(isText && { Text: ({ text }) => text }),
    Hex: hex,
  };
  const [chosen, choose] = useState();
  const form = chosen in forms ? chosen : Object.keys(forms)[0];
  return html`<p class="bar">
      ${Object.keys(forms).map((name) => html`<button aria-pressed=${name === form} onClick=${() => choose(name)}>${name}</button>`)}
      <span class="note">${payload.contentType} · ${bytes(payload.bytes)}${payload.truncated && ", only the first 64 KiB"}</span>
    </p>
    <pre class="panel padded" tabindex="0">${forms[form](payload)}</pre>`;
}

export const payloadFields = () =>
  html`<label>Payload<textarea name="payload" rows="6" /></label>${choice("Format", "format", ["JSON", "Text"])}`;

/** The body of a request with the payload of a form, and further fields. JSON is passed on as it was typed. */
export function messageBody({ payload, format, guarantee }, fields) {
  const json = format === "JSON" ? payload.trim() || "null" : JSON.stringify(payload);
  try {
    JSON.parse(json);
  } catch (failure) {
    throw new Error(`The payload is not JSON: ${failure.message}. Correct it, or choose the format Text.`);
  }
  const others = JSON.stringify({ guarantee: guarantee || undefined, ...fields }).slice(1, -1);
  return `{"payload":${json}${others && `,${others}`}}`;
}
