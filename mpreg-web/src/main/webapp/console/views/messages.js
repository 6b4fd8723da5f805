// Browses waiting messages or dead letters. A payload is fetched only when asked for.
import { request, withQuery } from "../api.js";
import { bytes } from "../format.js";
import { html } from "../preact.js";
import { show } from "../ui/dialog.js";
import { button, facts, idLink, link } from "../ui/parts.js";
import { Payload } from "../ui/payload.js";
import { actions, List, numeric, text } from "../ui/table.js";

/** Browsing reads the disk, so it is repeated less often than counters. */
export const BROWSE_MS = 8000;

/** Shows a message, which is the first item at an address unless it is gone. */
export async function showPayload(address, messageId) {
  const content = await request("GET", address).then(
    ({ items: [message] }) =>
      message?.messageId === messageId
        ? html`${facts(message.headers)}<${Payload} payload=${message.payload} />`
        : "The message has left the queue.",
    (error) => error.message,
  );
  show(`Message ${messageId}`, content);
}

export function Messages({ when, moreActions, ...list }) {
  const columns = [
    text("Message", "messageId", (id) => idLink(id)),
    when,
    text("Topic", "topic", (topic) => link("topics", topic)),
    numeric("Attempts", "attempts"),
    numeric("Size", "bytes", bytes),
    actions((row) => [
      button("Payload", () => showPayload(withQuery(list.from, { messageId: row.messageId, payload: true }), row.messageId)),
      moreActions?.(row),
    ]),
  ];
  return html`<${List} ...${list} ordered limit=${10} everyMs=${BROWSE_MS} columns=${columns} />`;
}
