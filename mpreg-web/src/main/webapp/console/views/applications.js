// The receivers, monitors and outboxes of applications.
import { path, request } from "../api.js";
import { count, duration, list, words } from "../format.js";
import { html } from "../preact.js";
import { confirmed } from "../ui/dialog.js";
import { code, Resource, state } from "../ui/parts.js";
import { actions, derived, List, numeric, prose, sparse, Table, text } from "../ui/table.js";

/* The package is in the tooltip. */
const shortName = (name) => html`<code title=${name}>${name.replace(/^(?:[a-z_][\w$]*\.)+(?=[A-Z])/, "")}</code>`;

const RECEIVER_COLUMNS = [
  text("Application", "application"),
  text("Receiver", "receiver", shortName),
  text("State", "state", (value) =>
    value === "RUNNING" ? html`<span class="good">running</span>` : html`<b class="bad">${words(value)}</b>`,
  ),
  text("Kind", "kind"),
  text("Node", "node"),
  sparse(numeric("Since", "troubleMs", (time) => time > 0 && duration(time))),
  sparse(prose("Reason", "reason")),
];

const MONITOR_COLUMNS = [
  text("Application", "application"),
  text("Monitor", "monitor"),
  text("Node", "node"),
  text("Status", "status", state),
  prose("Message", "message"),
  derived("Values", ({ values }) => list(Object.entries(values).map((value) => value.join(" "))), "prose"),
];

const retry = ({ application, may }, rows, ids) =>
  may.includes("transport") &&
  confirmed("Retry", `Sends ${rows} of ${application} again, within 10 s. A row that the node still refuses stays in the outbox.`, () =>
    request("POST", path`outboxes/${application}/retry`, { ids }),
  );

const OUTBOX_COLUMNS = [
  text("Application", "application"),
  numeric("Waiting", "waiting"),
  numeric("Oldest", "oldestMs", duration),
  numeric("Refused", "refused"),
  derived("Note", ({ problem, retrying }) => list([problem, retrying && "a retry is under way"]), "prose"),
  actions((outbox) => outbox.refused > 0 && retry(outbox, count(outbox.refused, "refused row"))),
];

const REFUSAL_COLUMNS = [
  derived("Application", ({ outbox }) => outbox.application),
  text("Row", "id", code),
  text("Destination", "destination"),
  prose("Refusal", "refusal"),
  actions(({ outbox, id }) => retry(outbox, `row ${id}`, [id])),
];

function outboxes({ items }) {
  const refusals = items.flatMap((outbox) => outbox.refusals.map((row) => ({ ...row, outbox })));
  return html`<h2>Outboxes</h2>
    <${Table} columns=${OUTBOX_COLUMNS} rows=${items} empty="No application has an outbox" />
    ${refusals.length > 0 && html`<h2>First refused rows</h2><${Table} columns=${REFUSAL_COLUMNS} rows=${refusals} />`}`;
}

export const Applications = () => html`<h1>Applications</h1>
  <${List} title="Receivers" from="receivers" filter="Part of a class, method, kind or state" columns=${RECEIVER_COLUMNS} empty="No application has a receiver" />
  <${List} title="Monitors" from="monitors" filter="Part of a name, status or message" columns=${MONITOR_COLUMNS} empty="No application has a monitor" />
  <${Resource} from="outboxes?limit=1000">${outboxes}<//>`;
