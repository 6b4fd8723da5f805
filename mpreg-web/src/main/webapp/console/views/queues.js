// The list of queues.
import { bytes, duration, list, number } from "../format.js";
import { html } from "../preact.js";
import { sparkline } from "../ui/curve.js";
import { link } from "../ui/parts.js";
import { derived, List, numeric, text, toggle } from "../ui/table.js";
import { createQueue } from "./queue-settings.js";
import { isStream } from "./stream.js";

export const QUEUE_COLUMNS = [
  text(
    "Queue",
    "queue",
    (name, row) =>
      html`${link("queues", name)} <small>${list([isStream(row) && `stream of ${bytes(row.retainedBytes)}`, name.startsWith("mpreg.") && `on ${row.node}`, row.paused && "paused", row.throttled && "throttled"])}</small>`,
  ),
  numeric("Ready", "ready"),
  numeric("Dead", "dead", (dead) => (dead ? html`<b class="bad">${number(dead)}</b>` : 0)),
  numeric("Unacked", "unacknowledged"),
  numeric("Delayed", "delayed"),
  numeric("In /s", "sentPerSecond"),
  numeric("Acked /s", "acknowledgedPerSecond"),
  numeric("Oldest", "oldestMs", (age) => age > 0 && duration(age)),
  text("Consumers", "consumers", (consumers, row) =>
    consumers ? `${consumers} · ${list(row.applications)}` : html`<span class="warn">none</span>`,
  ),
];

export const Queues = ({ query, me }) => html`<h1>Queues</h1>
  <${List} from="queues" limit=${50} query=${{ dead: query.dead, curves: true, hideOwn: !query.own }} filter="Part of a name, or a pattern: orders.*"
    columns=${[...QUEUE_COLUMNS, derived("Ready, 15 min", (row) => sparkline(row.curve))]} empty="No queues">
    ${toggle("dead", "only with dead letters")}${toggle("own", "MPREG's own")}
    ${me.may.includes("queue.create") && createQueue()}
  <//>`;
