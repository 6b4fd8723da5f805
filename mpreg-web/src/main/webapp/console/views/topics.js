// The topic explorer: receivers of a topic, the busiest topics, subscriptions and drops.
import { path, request, useResource } from "../api.js";
import { count, list, time, words } from "../format.js";
import { html } from "../preact.js";
import { go } from "../route.js";
import { action, choice } from "../ui/dialog.js";
import { code, idLink, link, onSubmit, Resource } from "../ui/parts.js";
import { messageBody, payloadFields } from "../ui/payload.js";
import { derived, List, numeric, prose, Table, text } from "../ui/table.js";
import { LiveMessages } from "./live-messages.js";
import { TopicTraffic } from "./traffic.js";

const SHOWN = 100;
const KINDS = { pubsub: "subscriber", rpc: "function" };
const EXCLUDED = [text("System", "system", words), text("Receiver", "id"), text("Pattern", "pattern", code), prose("Reason", "reason")];
const SUBSCRIPTIONS = [
  derived("Patterns", (row) => code(list(row.patterns))),
  text("Application", "application"),
  text("Subscription", "subscription", (id, row) => (row.attached ? id : `${id} (away)`)),
  text("Group", "group"),
  derived("Filter", (row) => list(Object.entries(row.filter).map((entry) => entry.join("=")))),
  text("Node", "node"),
  numeric("Pending", "pending"),
];
const DROPS = [
  text("Message", "messageId", (id) => idLink(id)),
  text("Time", "droppedAt", time),
  text("Topic", "topic", code),
  text("Subscription", "subscription"),
  prose("Reason", "explanation"),
];

const literalsMarked = (pattern) => pattern.split(/([*#])/).map((part, index) => (index % 2 ? part : html`<mark>${part}</mark>`));

function Receivers({ topic, receivers }) {
  const plain = useResource(path`topics/${topic}/receivers?guarantee=FIRE_AND_FORGET`).data?.receivers ?? receivers;
  const needsGuarantee = ({ system, id }) => words(system) === "queue" && !plain.some((one) => one.system === system && one.id === id);
  const subscriptions = useResource("subscriptions?limit=1000", 8000).data?.items ?? [];
  const application = ({ id, node }) => subscriptions.find((row) => row.subscription === id && row.node === node)?.application;
  return receivers.map(
    (receiver) => html`<li class="panel padded" title=${receiver.why}>
    <small>${KINDS[words(receiver.system)] ?? words(receiver.system)}</small>
    <b>${words(receiver.system) === "queue" ? link("queues", receiver.id) : application(receiver) || receiver.id}</b>
    <code>${literalsMarked(receiver.pattern)}</code><small>${list([receiver.node, receiver.cluster, needsGuarantee(receiver) && "only with a guarantee"])}</small>
  </li>`,
  );
}

const explanation = ({ topic, receivers, excluded }) => html`<div class="tree">
    <code>${topic}</code>
    <ul>${receivers.length ? html`<${Receivers} topic=${topic} receivers=${receivers.slice(0, SHOWN)} />` : html`<li class="panel padded">Nobody</li>`}</ul>
  </div>
  ${receivers.length > SHOWN && html`<p class="note">The first ${SHOWN} of ${count(receivers.length, "receiver")}</p>`}
  ${excluded.length > 0 && html`<h2>Not reached</h2><${Table} columns=${EXCLUDED} rows=${excluded.slice(0, SHOWN)} />`}`;

function Publish({ topic }) {
  const allowed = useResource(path`me?name=${topic}`, 30_000).data?.may.includes("publish");
  return (
    allowed &&
    action("Publish", {
      question: `Publishes one message on ${topic}. Bound queues get it only with a guarantee.`,
      fields: [payloadFields(), choice("Guarantee", "guarantee", ["FIRE_AND_FORGET", "AT_LEAST_ONCE"])],
      run: async (values) => {
        const { messageId, matched } = await request("POST", path`topics/${topic}/messages`, messageBody(values));
        return html`Published as ${idLink(messageId)} to ${count(matched, "receiver")}.`;
      },
    })
  );
}

export function Topics({ name, query, me }) {
  const isTopic = name && !/[*#]/.test(name);
  return html`<h1>Who receives this topic?</h1>
    <form class="bar" onSubmit=${onSubmit(({ topic, live }) => go("topics", topic, { live }))}>
      <input type="search" name="topic" required aria-label="Topic or pattern" placeholder="orders.eu.placed, or orders.# to watch" defaultValue=${name} />
      <button>Explain</button><button name="live" value="true">Watch live</button>
      ${isTopic && html`<${Publish} topic=${name} />`}
    </form>
    <div>${isTopic && html`<${Resource} from=${path`topics/${name}/receivers`}>${explanation}<//>`}</div>
    <div>${name && (query.live || !isTopic) && me.node && html`<${LiveMessages} pattern=${name} secured=${me.secured} />`}</div>
    <${TopicTraffic} />
    <${List} title="Subscriptions" from="subscriptions" filter="Part of a pattern or application" columns=${SUBSCRIPTIONS} />
    <${List} title="Dropped messages" from="drops" optional limit=${10} columns=${DROPS} />`;
}
