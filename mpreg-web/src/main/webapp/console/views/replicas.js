// Replica groups, the registry, and the actions on nodes.
import { path, request } from "../api.js";
import { count, list } from "../format.js";
import { html } from "../preact.js";
import { action, confirmed } from "../ui/dialog.js";
import { facts, link, Notice, Resource, state } from "../ui/parts.js";
import { derived, List, numeric, prose, Table, text } from "../ui/table.js";

const SHOWN_QUEUES = 8;

const lagging = (nodes, lag = {}) => list(nodes.map((node) => (Object.hasOwn(lag, node) ? `${node} (lag ${lag[node]})` : node)));

const GROUPS = [
  text("Group", "group"),
  text("Leader", "leader", (leader) => leader ?? html`<b class="bad">none</b>`),
  text(
    "Replicas",
    "nodes",
    (nodes, { size, movingTo }) =>
      html`${list(nodes)} <small>${list([nodes.length !== size && `${nodes.length} of ${size}`, movingTo.length > 0 && `moving to ${list(movingTo)}`])}</small>`,
  ),
  text("Behind", "behind", (behind, { lag }) => (behind.length > 0 ? html`<b class="warn">${lagging(behind, lag)}</b>` : "none")),
  prose("Queues", "queues", (queues) => [
    queues.slice(0, SHOWN_QUEUES).map((queue, index) => [index > 0 && ", ", link("queues", queue)]),
    queues.length > SHOWN_QUEUES && ` and ${queues.length - SHOWN_QUEUES} more`,
  ]),
];

const moved = ({ moving }) => `Moving: ${count(moving, "group")}`;

export const Groups = ({ me }) => html`<${List} title="Replica groups" from="replicas" columns=${GROUPS} empty="No queue has replicas">
  ${
    me.may.includes("cluster.replicas.rebalance") &&
    action("Rebalance", {
      question: "Spreads replicas and leaders evenly over the running nodes, while the queues serve.",
      run: () => request("POST", "replicas/rebalance").then(moved),
    })
  }<//>`;

/** The voter that stands for the witness of a pair. It is no node, and stores nothing. */
export const SEAT = "(database)";

function ability({ possible, condition }) {
  if (!possible) return html`<b class="warn">no</b>`;
  return condition === "CASTING" ? "has taken over" : "yes";
}

function obstacles(takeover) {
  const levels = takeover
    .filter(({ possible }) => !possible)
    .map(({ reason, condition }) => [reason, /^(OUTDATED|OVERRULED|SPLIT)$/.test(condition) ? "bad" : "warn"]);
  return [...new Map(levels)].map(([reason, level]) => html`<${Notice} level=${level}>No failover: ${reason}.<//>`);
}

function registry({ leader, voters, nodes, index, obstacle, level, heldBackBy = [], takeover = [] }) {
  const latest = Math.max(index, ...nodes.map((node) => node.index));
  const columns = [
    text("Node", "node"),
    derived("Role", ({ node }) => (node === leader ? "leader" : voters.includes(node) ? "voter" : "copy")),
    text("State", "state", state),
    ...(takeover.length > 0 ? [derived("Could take over", ({ node }) => takeover.filter((one) => one.node === node).map(ability))] : []),
    numeric("Changes behind", "index", (has) => has > 0 && `${latest - has}`),
  ];
  return html`${(obstacle || !leader) && html`<${Notice}>${obstacle || "The registry has no leader"}<//>`}
    ${obstacles(takeover)}
    ${voters.includes(SEAT) && html`<p>The database has the third vote, and stores no messages.</p>`}
    ${level && html`<p>Release level ${level}${heldBackBy.length > 0 && `, held back by ${list(heldBackBy)}`}</p>`}
    <${Table} columns=${columns} rows=${nodes} />`;
}

export const Registry = () =>
  html`<section aria-label="Registry"><h2>Registry</h2><${Resource} from="cluster/registry">${registry}<//></section>`;

/** Says how far a node is drained. */
export const drainNotice = ({ node, draining, safe, waitsFor, stays }) =>
  draining &&
  html`<${Notice} level="warn">${safe ? `${node} is drained, and may stop.` : `${node} is draining, and waits: ${waitsFor.join("; ")}.`}
    ${stays.length > 0 && ` Its own queues cannot move, and have messages: ${list(stays)}`}<//>`;

export function nodeActions(me, { node, state: presence, draining, connections }) {
  const drain = path`nodes/${node}/drain`;
  const gone = presence === "SILENT";
  return [
    !gone &&
      me.may.includes("cluster.drain") &&
      (draining
        ? confirmed("Resume", `${node} takes clients, queues and leaders again.`, () => request("DELETE", drain))
        : action("Drain", {
            question: `Moves the ${count(connections ?? 0, "client")}, the queues and the leaders of ${node} to other nodes.`,
            run: () => request("POST", drain, {}).then(() => html`<${Resource} from=${drain} everyMs=${1000}>${drainNotice}<//>`),
          })),
    me.may.includes("cluster.replicas.replace") &&
      action("Replace", {
        question: `Copies all replicas of ${node} to other nodes.`,
        run: () => request("POST", "replicas/replace", { node }).then(moved),
      }),
    gone &&
      me.may.includes("cluster.forget") &&
      action("Forget", {
        question: `The queues that only ${node} stores start empty on other nodes, and its replicas are replaced. This is refused if a database shows that it is alive.`,
        typeName: node,
        run: async () => {
          const { emptied, replaced, incomplete } = await request("DELETE", path`nodes/${node}`);
          return facts({
            "Queues that start empty": list(emptied) || "none",
            "Replaced in": list(replaced),
            "Still lacking a replica": list(incomplete),
          });
        },
      }),
  ];
}
