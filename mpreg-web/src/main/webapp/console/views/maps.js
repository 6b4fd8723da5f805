// The members of the cluster and the clusters of the federation, each on a ring.
import { count, duration, number, words } from "../format.js";
import { html } from "../preact.js";
import { Graph } from "../ui/figures.js";

/** A node without traffic has no score, which is no problem. */
export function nodeStatus({ state, status }) {
  if (state !== "ALIVE") return state;
  return status === "DEGRADED" || status === "CRITICAL" ? status : "HEALTHY";
}

function ring(boxes) {
  const radius = Math.max(90, boxes.length * 19);
  return boxes.map((box, index) => {
    const angle = (2 * Math.PI * index) / boxes.length;
    return { ...box, x: Math.round(-2.2 * radius * Math.cos(angle)), y: Math.round(-radius * Math.sin(angle)) };
  });
}

export function clusterMap({ items }) {
  const load = (node) =>
    node.connections === undefined ? "" : `${count(node.connections, "client")} · ${number(node.messagesPerSecond)}/s`;
  const boxes = ring(items.map((node) => ({ name: node.node, status: nodeStatus(node), lines: [words(nodeStatus(node)), load(node)] })));
  const edges = boxes.flatMap((from, index) =>
    boxes.slice(index + 1).map((to) => ({ from, to, broken: from.status === "SILENT" || to.status === "SILENT" })),
  );
  return html`<${Graph} label="Members of the cluster" boxes=${boxes} edges=${edges} />`;
}

export function federationMap({ cluster, items: links, edges }) {
  const all = [...edges, ...links.map((link) => ({ from: cluster, to: link.cluster, broken: !link.up, latencyMs: link.latencyMs }))];
  const describe = (name) => {
    const link = links.find((candidate) => candidate.cluster === name);
    if (!link) return { name, lines: [name === cluster ? "this cluster" : "through other clusters"] };
    return {
      name,
      status: link.up ? "UP" : "DOWN",
      lines: [`breaker ${words(link.breaker)}`, `${number(link.queued)} queued`],
    };
  };
  const boxes = ring([...new Set([cluster, ...all.flatMap(({ from, to }) => [from, to]).sort()])].map(describe));
  const named = (name) => boxes.find((box) => box.name === name);
  const undirected = new Map(all.map((edge) => [[edge.from, edge.to].sort().join(), edge]));
  const lines = [...undirected.values()].map(({ from, to, broken, latencyMs }) => ({
    from: named(from),
    to: named(to),
    broken,
    label: broken ? "down" : duration(latencyMs),
  }));
  return html`<${Graph} label="Clusters and their links" boxes=${boxes} edges=${lines} />`;
}
