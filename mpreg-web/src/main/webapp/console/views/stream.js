// The parts of a queue's page that only a stream has: its retention, its groups, and its messages by offset.
import { request, withQuery } from "../api.js";
import { bytes, count, duration, list, number, time } from "../format.js";
import { position } from "../position.js";
import { html, useState } from "../preact.js";
import { setQuery } from "../route.js";
import { action, confirmed, field } from "../ui/dialog.js";
import { Card } from "../ui/figures.js";
import { button, idLink, link, Notice, onSubmit } from "../ui/parts.js";
import { actions, List, numeric, Table, text } from "../ui/table.js";
import { BROWSE_MS, showPayload } from "./messages.js";

export const isStream = (queue) => queue.nextOffset !== undefined;
export const retained = ({ firstOffset, nextOffset }) => nextOffset - firstOffset;

export function StreamCards(stream) {
  const { firstOffset, nextOffset, retainedBytes, lag, unacknowledged, dead, damagedFiles, settings } = stream;
  const limits = [duration(settings.retainMs), bytes(settings.retainBytes)].filter(Boolean);
  return html`<div>
      ${damagedFiles.length > 0 && html`<${Notice}>${stream.node} has ${count(damagedFiles.length, "damaged file")}: ${list(damagedFiles)}. Readers skip the lost messages that no other replica has.<//>`}
    </div>
    <div class="cards">
      <${Card} value=${number(retained(stream))} unit="retained">
        ${nextOffset > firstOffset ? `offsets ${firstOffset} to ${nextOffset - 1}` : `the next offset is ${nextOffset}`}
      <//>
      <${Card} value=${bytes(retainedBytes)} unit="on disk">keeps ${limits.join(", at most ")}<//>
      <${Card} value=${number(lag)} unit="largest lag">${number(unacknowledged)} unacknowledged<//>
      <${Card} value=${number(dead)} unit="dead letters" level=${dead ? "bad" : ""} />
    </div>`;
}

function groupActions(queue, address, { group, offset, lag }) {
  const subject = `${group ? `group ${group}` : "the default group"} of ${queue}`;
  return [
    action("Move", {
      question: `Moves ${subject} from offset ${offset}. It skips the messages before the new position, and gets all later ones, also a second time.`,
      fields: field("New position: first, next, an offset, an age or a time", "from", {
        required: true,
        placeholder: "1200, 15m or 2026-01-31 14:00",
      }),
      run: async ({ from }) => {
        const start = await request("POST", `${address}/groups/seek`, { group: group || undefined, from: position(from) });
        return `${start.adjusted ? "That position is outside the retained messages. " : ""}The group goes on at offset ${start.offset}.`;
      },
    }),
    confirmed(
      "Delete",
      `Deletes ${subject} with its dead letters. It has ${count(lag, "message")} to go. The messages stay in the stream.`,
      () => request("POST", `${address}/groups/delete`, { group: group || undefined }),
      group || queue,
    ),
  ];
}

export function Groups({ queue, groups, may, address }) {
  const columns = [
    text("Group", "group", groupName),
    numeric("Offset", "offset", String),
    numeric("Lag", "lag"),
    numeric("Missed", "missed", (missed) => (missed ? html`<b class="bad">${number(missed)}</b>` : 0)),
    actions((row) => may.includes("administer") && groupActions(queue, address, row)),
  ];
  return html`<section aria-label="Groups">
    <h2>Groups</h2>
    <${Table} columns=${columns} rows=${groups} empty="None. The first consumer of a group creates it." />
  </section>`;
}

export const groupName = (group) => group || html`<i>default</i>`;

const messageColumns = (from) => [
  numeric("Offset", "offset", String),
  text("Message", "messageId", (id) => idLink(id)),
  text("Sent", "sentAt", time),
  text("Topic", "topic", (topic) => link("topics", topic)),
  numeric("Size", "bytes", bytes),
  actions(({ offset, messageId }) =>
    button("Payload", () => showPayload(withQuery(from, { offset: String(offset), limit: 1, payload: true }), messageId)),
  ),
];

/** The page's address keeps the position as an offset or a time, so an age does not move on. */
export function RetainedMessages({ address, nextOffset, query }) {
  const [error, setError] = useState();
  function choose({ from, pattern }) {
    try {
      const start = position(from || "first");
      setQuery({ offset: (start === "NEXT" ? nextOffset : start.offset)?.toString(), time: start.time, pattern });
      setError();
    } catch (failure) {
      setError(failure);
    }
  }
  const notice = ({ adjusted }) =>
    error
      ? html`<${Notice}>${error.message}<//>`
      : adjusted && html`<${Notice} level="warn">That position is outside the retained messages; the page starts at the nearest one.<//>`;
  const { offset, pattern } = query;
  return html`<${List} title="Messages" from="${address}/stream" query=${{ offset, time: query.time, pattern }} ordered limit=${10}
    everyMs=${BROWSE_MS} columns=${messageColumns(`${address}/stream`)} notice=${notice}
    empty=${pattern ? "Nothing in this part of the stream matches the pattern" : "None from here on"}>
    <form class="bar" key=${[offset, query.time, pattern].join()} onSubmit=${onSubmit(choose)}>
      <input type="search" name="from" aria-label="From" placeholder="From an offset, age or time: 15m" autocomplete="off" defaultValue=${offset ?? time(query.time)} />
      <input type="search" name="pattern" aria-label="Topic pattern" placeholder="Topic pattern: orders.#" autocomplete="off" defaultValue=${pattern} />
      <button>Show</button>
    </form>
  <//>`;
}
