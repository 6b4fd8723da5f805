// Functions, calls, and the graph of one call while it runs.
import { path, request } from "../api.js";
import { count, duration, list, number, time, words } from "../format.js";
import { html } from "../preact.js";
import { href } from "../route.js";
import { CommandGraph } from "../ui/command-graph.js";
import { confirmed } from "../ui/dialog.js";
import { code, idLink, Resource, state } from "../ui/parts.js";
import { derived, List, numeric, prose, Table, text, toggle } from "../ui/table.js";

export const FUNCTION_COLUMNS = [
  text("Function", "function", code),
  derived("Versions", (row) => list(row.versions)),
  derived("Nodes", (row) => list(row.nodes) || "no provider"),
  numeric("Running", "running"),
  numeric("Calls", "calls"),
  numeric("Calls /s", "callsPerSecond"),
  numeric("Errors", "errors"),
  numeric("p50", "p50Ms", duration),
  numeric("p99", "p99Ms", duration),
];
const CALLS = [
  text("Call", "id", (id) => idLink(id, "calls")),
  text("State", "state", state),
  derived("Functions", (row) => list(row.functions)),
  text("Caller", "application"),
  text("Started", "startedAt", time),
  derived("Commands", (row) => `${row.done} of ${row.total}`, "number"),
  numeric("Duration", "durationMs", duration),
];
const COMMANDS = [
  text("Command", "name"),
  text("State", "state", state),
  derived("After", (row) => list([...row.dependsOn, ...row.awaits])),
  text("Node", "node"),
  numeric("Attempts", "attempts"),
  numeric("Duration", "durationMs", duration),
  prose("Step or error", "error", (error, row) => error ?? row.step),
];

function caption(command) {
  if (command.state === "WAITING") return `waits for ${list([...command.awaits, ...command.dependsOn]) || "a provider"}`;
  return `${words(command.state)} · ${command.state === "RUNNING" && command.percent ? `${number(command.percent)} %` : duration(command.durationMs)}`;
}

const asBox = (command) => ({
  ...command,
  done: command.state === "SUCCEEDED",
  status: command.state,
  lines: [command.function, caption(command)],
});

export const Calls = ({ query }) => html`<h1>Calls</h1>
  <${List} title="Running and recent" from="calls" query=${{ finished: true }} limit=${10} columns=${CALLS} />
  <${List} title="Functions" from="functions" filter="Part of a name, or a pattern" query=${{ hideOwn: !query.own }}
    columns=${FUNCTION_COLUMNS} empty="No functions">${toggle("own", "MPREG's own")}<//>`;

export function Call({ name }) {
  const address = path`calls/${name}`;
  const view = (call) => html`<p class="bar">
      ${state(call.state)}<a href=${href("events", call.correlationId)}>Timeline</a>
      ${call.state === "RUNNING" && call.may.includes("cancel") && confirmed("Cancel the call", `Cancels ${count(call.total - call.done, "unfinished command")}.`, () => request("DELETE", address))}
      <span class="note">${call.application} on ${call.node} · ${time(call.startedAt)} · ${duration(call.durationMs)}</span>
    </p>
    <${CommandGraph} commands=${call.commands.map(asBox)} />
    <h2>Commands</h2><${Table} columns=${COMMANDS} rows=${call.commands} />`;
  return html`<h1>Call ${code(name)}</h1><${Resource} from=${address} everyMs=${500}>${view}<//>`;
}
