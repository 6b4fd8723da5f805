// The members of the cluster with their databases, and the clusters of the federation, each on a ring.
import { count, duration, list, number, words } from "../format.js";
import { html } from "../preact.js";
import { BOX, Graph } from "../ui/figures.js";
import { SEAT } from "./replicas.js";

const DATABASES_BELOW = 150;

/** A node without traffic has no score, which is no problem. */
export function nodeStatus({ state, status }) {
  if (state !== "ALIVE") return state;
  return status === "DEGRADED" || status === "CRITICAL" ? status : "HEALTHY";
}

function ring(boxes) {
  const radius = Math.max(90, boxes.length * 19);
  return boxes.map((box, index) => {
    // The ring is open at the bottom, where the lines to the databases pass.
    const angle = (2 * Math.PI * (index + 0.5)) / boxes.length - Math.PI / 2;
    return { ...box, x: Math.round(-2.2 * radius * Math.cos(angle)), y: Math.round(-radius * Math.sin(angle)) };
  });
}

/** Returns the databases of the applications and the witness, each with the nodes that reach it or not. */
function databasesOf({ databases = [] }, { voters = [], takeover = [] }) {
  const groups = new Map();
  for (const one of databases) groups.set(one.database, [...(groups.get(one.database) ?? []), one]);
  const all = [...groups].map(([address, seen]) => ({
    name: seen.find(({ product }) => product)?.product ?? "Database",
    lines: [address, list([...new Set(seen.map(({ application }) => application))])],
    links: seen.map(({ node, awayMs }) => ({ node, broken: awayMs > 0 })),
  }));
  const votes = takeover
    .filter(({ condition }) => condition)
    .map(({ node, condition }) => ({ node, broken: condition === "DATABASE_AWAY" }));
  return voters.includes(SEAT) ? [...all, { name: "Witness", lines: ["the third vote", "in a database"], links: votes }] : all;
}

function reach(links) {
  if (links.every(({ broken }) => broken)) return "DOWN";
  return links.some(({ broken }) => broken) ? "DEGRADED" : "UP";
}

function unanswered(links) {
  const nodes = new Set(links.filter(({ broken }) => broken).map(({ node }) => node));
  return nodes.size ? [`no answer to ${list([...nodes].sort())}`] : [];
}

export function clusterMap({ items }, diagnosis = {}, registry = {}) {
  const alive = diagnosis.alive ?? [];
  const load = (node) =>
    node.connections === undefined ? "" : `${count(node.connections, "client")} · ${number(node.messagesPerSecond)}/s`;
  const lines = (node) => (alive.includes(node.node) ? ["cut off", "alive in the database"] : [words(nodeStatus(node)), load(node)]);
  const boxes = ring(items.map((node) => ({ name: node.node, status: nodeStatus(node), lines: lines(node) })));
  const edges = boxes.flatMap((from, index) =>
    boxes.slice(index + 1).map((to) => ({ from, to, broken: from.status === "SILENT" || to.status === "SILENT" })),
  );
  const y = Math.max(...boxes.map((box) => box.y)) + DATABASES_BELOW;
  const databases = databasesOf(diagnosis, registry).map((one, index, all) => ({
    ...one,
    status: reach(one.links),
    lines: [...one.lines, ...unanswered(one.links)],
    x: Math.round((index - (all.length - 1) / 2) * (BOX.width + 40)),
    y,
  }));
  const links = databases.flatMap((to) =>
    to.links.flatMap(({ node, broken }) => boxes.filter(({ name }) => name === node).map((from) => ({ from, to, broken }))),
  );
  return html`<${Graph} label="Members of the cluster" boxes=${[...boxes, ...databases]} edges=${[...edges, ...links]} />`;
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
