// The search of recent events, and the timeline of one message.
import { path } from "../api.js";
import { count, duration, list, percent, time, words } from "../format.js";
import { html } from "../preact.js";
import { href, setQuery } from "../route.js";
import { show } from "../ui/dialog.js";
import { button, code, facts, idLink, link, onSubmit, Resource } from "../ui/parts.js";
import { actions, derived, List, numeric, Table, text } from "../ui/table.js";

const SYSTEMS = ["", "pubsub", "queue", "rpc", "cache", "federation", "transport"];
const TYPE = text("Event", "type", (type, { success }) => (success ? type : html`<span class="bad">✕ ${type}</span>`));
const DETAILS = [
  text(
    "Topic or name",
    "topic",
    (topic, { details }) => html`${code(topic)} ${link("queues", details?.queue)} ${details?.command} ${code(details?.function)}`,
  ),
  text("Node", "node", (node, { cluster }) => html`${node} <small>${cluster}</small>`),
  numeric("Took", "latencyNs", (took) => took > 0 && duration(took / 1e6)),
  actions(({ details, latencyNs, ...event }) => button("Details", () => show(event.type, facts({ ...event, ...details })))),
];
export const EVENT_COLUMNS = [
  text("Timeline", "correlationId", (id, row) => idLink(id || row.trackingId)),
  text("Time", "timestamp", time),
  TYPE,
  ...DETAILS,
];
const PAIRS = [
  text("From", "source", words),
  text("To", "target", words),
  numeric("Count", "count"),
  numeric("Per second", "perSecond"),
  numeric("Errors", "errorRate", percent),
  numeric("p99", "p99Ms", duration),
];

export const Events = ({ query: { topic, system, since, failed } }) => html`<h1>Events</h1>
  <form class="bar" onSubmit=${onSubmit((values) => setQuery({ failed: "", ...values }))}>
    <input type="search" name="topic" aria-label="Topic pattern" placeholder="Topic pattern: orders.#" defaultValue=${topic} />
    <select name="system" aria-label="System">${SYSTEMS.map((name) => html`<option value=${name} selected=${name === system}>${name || "all systems"}</option>`)}</select>
    <input name="since" size="10" aria-label="Since" placeholder="Since: 15m" defaultValue=${since} />
    <label><input type="checkbox" name="failed" value="true" defaultChecked=${!!failed} /> only failures</label>
    <button>Search</button>
  </form>
  <${List} from="events" query=${{ topic, system, since, failed }} ordered everyMs=${8000} columns=${EVENT_COLUMNS} empty="No such events" />
  <${List} title="Systems that start each other" from="pairs" optional columns=${PAIRS} />`;

/* A waterfall in causal order. An event is recorded when its work ends, so its bar reaches back by its latency. */
function waterfall({ items, cursor }, id) {
  if (!items.length) return html`<p>No node remembers this id. Old events are overwritten, and sampling may have left it out.</p>`;
  const end = (event) => Date.parse(event.timestamp);
  const first = Math.min(...items.map(end));
  const span = Math.max(...items.map(end)) - first;
  const share = (ms) => `${(98 * ms) / (span || 1)}%`;
  const bar = (event) => {
    const start = Math.max(first, end(event) - event.latencyMs);
    return html`<div class="track ${event.success ? "" : "bad"}"><div style=${{ marginLeft: share(start - first), width: share(end(event) - start) }} /></div>`;
  };
  const { correlationId } = items[0];
  return html`<p class="bar">
      ${correlationId && correlationId !== id && html`<a href=${href("events", correlationId)}>Whole correlation</a>`}
      <a href=${path`api/v1/timeline?id=${id}`}>As JSON</a>
      <span class="note">${cursor && "the first "}${count(items.length, "event")} from ${list([...new Set(items.map((event) => event.node))])} · ${time(first)}</span>
    </p>
    <${Table} rows=${items} columns=${[TYPE, derived("After", (event) => duration(end(event) - first), "number"), derived(`0 to ${duration(span)}`, bar), ...DETAILS]} />`;
}

export const Timeline = ({ name }) => html`<h1>Timeline ${code(name)}</h1>
  <${Resource} from=${path`timeline?id=${name}`}>${(page) => waterfall(page, name)}<//>`;
