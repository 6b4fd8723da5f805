// Nodes, links to other clusters, and the configuration of one node.
import { path, useResource } from "../api.js";
import { bytes, duration, list, percent } from "../format.js";
import { html } from "../preact.js";
import { code, link, Resource, state } from "../ui/parts.js";
import { actions, derived, List, numeric, prose, text } from "../ui/table.js";
import { breakerAction } from "./clients.js";
import { clusterMap, federationMap, nodeStatus } from "./maps.js";

const NODES = [
  text("Node", "node", (node, { self }) => html`${link("cluster", node)} ${self && html`<small>this one</small>`}`),
  derived("State", (row) => html`${state(nodeStatus(row))} <small>${list(row.reasons?.slice(0, 2))}</small>`, "prose"),
  text("Registry", "standing", (standing) => standing && state(standing)),
  numeric("Memory", "memoryBytes", (used, row) => percent(used / row.memoryLimitBytes)),
  numeric("Disk free", "diskFreeBytes", bytes),
  numeric("Clients", "connections"),
  numeric("Messages /s", "messagesPerSecond"),
  text("Version", "version"),
  numeric("Up", "uptimeMs", duration),
];
const LINKS = [
  text("Cluster", "cluster"),
  prose("State", "up", (up, { details }) => (up ? state("UP") : html`${state("DOWN")} <small>${details.lastError}</small>`)),
  text("Gateway", "node"),
  text("Breaker", "breaker", state),
  numeric("Latency", "latencyMs", duration),
  numeric("Sent", "sent"),
  numeric("Received", "received"),
  numeric("Queued", "queued"),
];
const SETTINGS = [
  prose("Key", "key", code),
  prose("Value", "value", (value, row) => (row.source === "default" ? value : html`<b>${value}</b>`)),
  prose("Default", "default"),
  prose("Source", "source"),
];

export const Nodes = () => html`<${List} title="Nodes" from="nodes" columns=${NODES} />`;

const federation = (links) =>
  links.enabled ? federationMap(links) : html`<div class="panel padded note">No links to other clusters</div>`;

export function Cluster({ me }) {
  const federated = useResource("links", 30_000).data?.enabled;
  return html`<h1>Cluster ${me.cluster}</h1>
    <${Resource} from="nodes?limit=24">${clusterMap}<//>
    <${Nodes} />
    <h2>Federation</h2>
    <${Resource} from="links" everyMs=${8000}>${federation}<//>
    ${federated && html`<${List} title="Links" from="links" columns=${[...LINKS, actions((row) => breakerAction(me, `link:${row.cluster}`, row.breaker))]} />`}`;
}

export const Configuration = ({ name }) => html`<h1>Configuration of ${name}</h1>
  <${List} from=${path`nodes/${name}/configuration`} limit=${50} everyMs=${8000} filter="Part of a key, value or source" columns=${SETTINGS} />`;
