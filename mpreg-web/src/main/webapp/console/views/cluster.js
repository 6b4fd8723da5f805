// Nodes, links to other clusters, and the page of one node.
import { path, useResource } from "../api.js";
import { bytes, duration, list, number, percent } from "../format.js";
import { html } from "../preact.js";
import { code, facts, link, Resource, state } from "../ui/parts.js";
import { actions, derived, List, numeric, prose, text } from "../ui/table.js";
import { breakerAction } from "./clients.js";
import { clusterMap, federationMap, nodeStatus } from "./maps.js";
import { drainNotice, Groups, nodeActions, Registry } from "./replicas.js";

const reasons = (all) => all.length > 0 && html`<details class="reasons"><summary>Why</summary><small>${list(all)}</small></details>`;
const NODES = [
  text("Node", "node", (node, { self }) => html`${link("cluster", node)} ${self && html`<small>this one</small>`}`),
  derived("State", (row) => html`${state(nodeStatus(row))} ${reasons(row.reasons?.slice(0, 2) ?? [])}`, "prose"),
  text("Registry", "standing", (standing, { draining }) => (draining ? html`<b class="warn">draining</b>` : standing && state(standing))),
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

export const Nodes = ({ me }) =>
  html`<${List} title="Nodes" from="nodes" columns=${me ? [...NODES, actions((row) => nodeActions(me, row))] : NODES} />`;

const federation = (links) =>
  links.enabled ? federationMap(links) : html`<div class="panel padded note">No links to other clusters</div>`;

export function Cluster({ me }) {
  const federated = useResource("links", 30_000).data?.enabled;
  const diagnosis = useResource(me.may.includes("monitor.alerts") && "diagnosis").data;
  const registry = useResource(me.may.includes("cluster.registry") && "cluster/registry").data;
  return html`<h1>Cluster ${me.cluster}</h1>
    <${Resource} from="nodes?limit=24">${(nodes) => clusterMap(nodes, diagnosis, registry)}<//>
    <${Nodes} me=${me} />
    ${me.may.includes("cluster.replicas") && html`<${Groups} me=${me} />`}
    ${me.may.includes("cluster.registry") && html`<${Registry} />`}
    <h2>Federation</h2>
    <${Resource} from="links" everyMs=${8000}>${federation}<//>
    ${federated && html`<${List} title="Links" from="links" columns=${[...LINKS, actions((row) => breakerAction(me, `link:${row.cluster}`, row.breaker))]} />`}`;
}

const jvm = ({ heapBytes, heapLimitBytes, collections, collectingMs, threads }) =>
  facts({
    Heap: `${bytes(heapBytes)} of ${bytes(heapLimitBytes)}`,
    "Garbage collections": `${number(collections)}, which took ${duration(collectingMs)}`,
    Threads: number(threads),
  });

export const Configuration = ({ name, me }) => html`<h1>Node ${name}</h1>
  ${me.may.includes("cluster.replicas") && html`<${Resource} from=${path`nodes/${name}/drain`}>${drainNotice}<//>`}
  <${Resource} from=${path`nodes/${name}/jvm`}>${jvm}<//>
  <h2>Configuration of ${name}</h2>
  <${List} from=${path`nodes/${name}/configuration`} limit=${50} everyMs=${8000} filter="Part of a key, value or source" columns=${SETTINGS} />`;
