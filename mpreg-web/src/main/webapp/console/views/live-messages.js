// The newest messages of a pattern, over WebSocket. Credit limits the rate, so a busy topic cannot flood the page.
import { bytes, count, time } from "../format.js";
import { parseFrames } from "../json.js";
import { html, useEffect, useState } from "../preact.js";
import { show } from "../ui/dialog.js";
import { button, facts, idLink, link, Notice } from "../ui/parts.js";
import { PAYLOAD_LIMIT, Payload } from "../ui/payload.js";
import { actions, derived, Table, text } from "../ui/table.js";

const KEPT = 25;
const CREDIT = 500;
const PAINT_MS = 250;
const COLUMNS = [
  text("Message", "messageId", (id) => idLink(id)),
  text("Time", "timestamp", time),
  text("Topic", "topic", (topic) => link("topics", topic)),
  derived("Size", (row) => bytes(row.payload.bytes), "number"),
  actions((row) => button("Payload", () => show(row.topic, html`${facts(row.headers ?? {})}<${Payload} payload=${row.payload} />`))),
];

/* Converts the JSON text of a payload to the form that the REST interface has. */
function excerpt(json) {
  const value = json.startsWith('{"$bytes":') ? JSON.parse(json) : null;
  const isBinary = typeof value?.$bytes === "string" && /^[A-Za-z0-9+/]*={0,2}$/.test(value.$bytes) && value.$bytes.length % 4 === 0;
  const content = isBinary ? atob(value.$bytes) : new TextEncoder().encode(json);
  const start = content.slice(0, PAYLOAD_LIMIT);
  const form = isBinary
    ? { contentType: String(value.contentType), base64: btoa(start) }
    : { contentType: "application/json", text: new TextDecoder().decode(start) };
  return { ...form, bytes: content.length, truncated: content.length > PAYLOAD_LIMIT };
}

async function watch(pattern, secured, signal, update) {
  const { connect, ticket } = await import("../../mpreg.js");
  const client = await connect(undefined, { client: "console", parse: parseFrames, ...(secured && { ticket }) });
  try {
    let ended;
    const arrived = [];
    const subscription = await client.subscribe([pattern], (message) => arrived.push({ ...message, payload: excerpt(message.payload) }), {
      credit: CREDIT,
      onSlow: "DROP_OLDEST",
    });
    subscription.ended.then((error) => {
      ended = error;
    });
    while (!signal.aborted) {
      if (ended) throw ended;
      const fresh = arrived.splice(0).reverse();
      update(({ rows, seen }) => ({ rows: [...fresh, ...rows].slice(0, KEPT), seen: seen + fresh.length, connection: client.state }));
      if (fresh.length) subscription.request(fresh.length);
      await new Promise((resolve) => setTimeout(resolve, PAINT_MS));
    }
  } finally {
    client.close();
  }
}

export function LiveMessages({ pattern, secured }) {
  const [{ rows, seen, connection, error }, update] = useState({ rows: [], seen: 0, connection: "connecting" });
  const [paused, setPaused] = useState(false);
  useEffect(() => {
    const watching = new AbortController();
    if (!paused)
      watch(pattern, secured, watching.signal, update).catch((failure) =>
        update((old) => ({ ...old, connection: "closed", error: failure })),
      );
    return () => watching.abort();
  }, [pattern, paused]);
  return html`<h2>Live messages</h2>
    <p class="bar">${button(paused ? "Resume" : "Pause", () => setPaused(!paused))}<span class="note">${paused ? "paused" : connection} · ${count(seen, "message")}</span></p>
    ${error && html`<${Notice}>${error.message}<//>`}
    <${Table} columns=${COLUMNS} rows=${rows} empty="Nothing was published on ${pattern} yet" />`;
}
