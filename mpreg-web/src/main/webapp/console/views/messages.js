// Browses messages in any state. A payload is fetched only when asked for.
import { path, request, withQuery } from "../api.js";
import { bytes, shortened, time } from "../format.js";
import { html } from "../preact.js";
import { show } from "../ui/dialog.js";
import { button, facts, idLink, link } from "../ui/parts.js";
import { Payload } from "../ui/payload.js";
import { actions, List, numeric, prose, sparse, text } from "../ui/table.js";

/** Browsing reads the disk, so it is repeated less often than counters. */
export const BROWSE_MS = 8000;

const stackOf = ({ exception, cause, stack }) =>
  exception && html`<p>${exception}: ${cause}</p><pre class="panel padded stack" tabindex="0">${stack}</pre>`;

/** Shows a message, which is the first item at an address unless it is gone. */
export async function showPayload(address, messageId) {
  const content = await request("GET", address).then(
    ({ items: [message] }) =>
      message?.messageId === messageId
        ? html`${facts(message.headers)}<${Payload} payload=${message.payload} />${stackOf(message)}`
        : "The message has left the queue.",
    (error) => error.message,
  );
  show(`Message ${messageId}`, content);
}

export function Messages({ when, moreActions, ...list }) {
  const addressOf = ({ queue, state, messageId }) =>
    withQuery(queue ? path`queues/${queue}/messages` : list.from, { ...(queue ? { state } : list.query), messageId, payload: true });
  const columns = [
    ...(list.from === "messages" ? [text("Queue", "queue", (queue) => link("queues", queue))] : []),
    text("Message", "messageId", (id) => idLink(id)),
    text("State", "state", (state, { consumer, transaction }) => html`${state} <small>${consumer ?? transaction}</small>`),
    when,
    sparse(text("Due", "dueAt", (due) => due && time(due))),
    sparse(text("Key", "orderingKey")),
    sparse(text("Topic", "topic", (topic) => link("topics", topic))),
    numeric("Attempts", "attempts"),
    sparse(prose("Last error", "lastError", (error) => error && shortened(error, 200))),
    sparse(text("Exception", "exception", (type) => type?.split(".").at(-1))),
    numeric("Size", "bytes", bytes),
    actions((row) => [button("Payload", () => showPayload(addressOf(row), row.messageId)), moreActions?.(row)]),
  ];
  return html`<${List} everyMs=${BROWSE_MS} ...${list} ordered limit=${10} columns=${columns} />`;
}
