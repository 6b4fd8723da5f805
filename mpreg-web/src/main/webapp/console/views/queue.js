// One queue: its figures, actions, consumers and messages.
import { path, request } from "../api.js";
import { count, duration, list, number, time } from "../format.js";
import { html } from "../preact.js";
import { go, setQuery } from "../route.js";
import { action, confirmed } from "../ui/dialog.js";
import { Card } from "../ui/figures.js";
import { facts, idLink, Resource } from "../ui/parts.js";
import { messageBody, payloadFields } from "../ui/payload.js";
import { actions, derived, List, numeric, text } from "../ui/table.js";
import { DeadLetters } from "./dead-letters.js";
import { Messages } from "./messages.js";
import { definitionActions, pendingReplicas } from "./queue-settings.js";
import { headersField, moveBacklog, parseHeaders, repairs, tryNow, Why } from "./repairs.js";
import { SEAT } from "./replicas.js";
import { Groups, groupName, isStream, RetainedMessages, retained, StreamCards } from "./stream.js";

/** The queue of a name or a function has the node's retries, whatever its own settings say. */
const withoutRetries = (settings) =>
  Object.fromEntries(Object.entries(settings).filter(([name]) => !["maxRetries", "backoffMs"].includes(name)));

/* A stream can get the kind of retention that it lacks. */
const settingsOf = (data) => ({
  ...(isStream(data) && { retainMs: undefined, retainBytes: undefined }),
  ...(data.queue.startsWith("mpreg.durable.") ? withoutRetries(data.settings) : data.settings),
});

function toolbar(data, address) {
  const { queue, paused, may, ready, delayed, unacknowledged, dead, consumers } = data;
  const send = action("Send", {
    question: `Sends one message to ${queue}.`,
    fields: [payloadFields(), headersField()],
    run: async (values) => {
      const { messageId, offset } = await request(
        "POST",
        `${address}/messages`,
        messageBody(values, { headers: parseHeaders(values.headers) }),
      );
      return html`Sent as ${idLink(messageId)}${offset !== undefined && ` at offset ${offset}`}`;
    },
  });
  const verb = paused ? "Resume" : "Pause";
  const administration = [
    confirmed(verb, `${verb}s the deliveries of ${queue} to ${count(consumers, "consumer")}.`, () =>
      request("POST", `${address}/${verb.toLowerCase()}`),
    ),
    // The node sets the settings of its own queues.
    !queue.startsWith("mpreg.") && definitionActions(data, address),
    confirmed(
      "Purge",
      isStream(data)
        ? `Discards the ${count(retained(data), "retained message")} of ${queue}, and moves its groups to the end.`
        : `Discards the ${count(ready + delayed, "waiting message")} of ${queue}.`,
      () => request("DELETE", `${address}/messages`),
      queue,
    ),
    confirmed(
      "Delete",
      `Deletes ${queue} with ${count((isStream(data) ? retained(data) : ready + delayed + unacknowledged) + dead, "message")}.`,
      () => request("DELETE", address).then(() => go("queues")),
      queue,
    ),
  ];
  return html`<p class="bar">${may.includes("send") && send}${may.includes("administer") && administration}
    <span class="note">
      ${paused && html`<b class="warn">paused</b> · `}
      ${data.throttled && "held back by its limits · "}
      ${isStream(data) && "stream "}
      ${data.replicas.length > 1 ? `replicated on ${list(data.replicas.filter((node) => node !== SEAT))}; ${data.node} leads` : `on ${data.node}`}
      ${data.bindings.length > 0 && ` · bound to ${list(data.bindings)}`}
    </span>
  </p>`;
}

const consumerColumns = ({ may, groups }, address) => [
  text("Consumer", "name"),
  ...(groups ? [text("Group", "group", groupName)] : []),
  text("Application", "application"),
  text("Address", "address"),
  text("User", "user"),
  text("Node", "node"),
  derived("Unacked of prefetch", (row) => `${row.unacknowledged} of ${row.prefetch}`, "number"),
  numeric("Acked /s", "acknowledgedPerSecond"),
  actions(
    (row) =>
      may.includes("administer") &&
      confirmed(
        "Disconnect",
        `Ends consumer ${row.name} and returns its ${count(row.unacknowledged, "unacknowledged message")} to ready.`,
        () => request("DELETE", address + path`/consumers/${row.consumer}`),
      ),
  ),
];

const QueueCards = (data) => html`<div class="cards">
  <${Card} value=${number(data.ready)} unit="ready">oldest ${duration(data.oldestMs)}<//>
  <${Card} value=${number(data.unacknowledged)} unit="unacknowledged">p99 of the work ${duration(data.workP99Ms)}<//>
  <${Card} value=${number(data.delayed)} unit="delayed" />
  <${Card} value=${number(data.dead)} unit="dead letters" level=${data.dead ? "bad" : ""} />
</div>`;

function WaitingMessages({ address, query: { state }, data }) {
  const stream = isStream(data);
  const states = stream ? ["delayed", "unacked"] : ["", "ready", "delayed", "unacked", "dead"];
  const shown = states.includes(state) ? state : states[0];
  return html`<${Messages} title=${stream ? "Messages in progress" : "Waiting messages"} from="${address}/messages" query=${{ state: shown || undefined }}
    filter="Part of id, payload, header, key or error" when=${text("Sent", "sentAt", time)} moreActions=${(row) => repairs(data, row)}>
    ${states.map((one) => html`<button aria-pressed=${one === shown} onClick=${() => setQuery({ state: one })}>${one || "waiting"}</button>`)}
    ${!stream && data.ready > 0 && data.may.includes("administer") && data.may.includes("send") && moveBacklog(data)}
    ${data.delayed > 0 && data.may.includes("administer") && tryNow(data.queue)}
  <//>`;
}

export function Queue({ name, query }) {
  const address = path`queues/${name}`;
  const view = (data) => html`<${Why} queue=${name} data=${data} />${toolbar(data, address)}
    <${isStream(data) ? StreamCards : QueueCards} ...${data} />
    <div class="cards">
      <${Card} value=${number(data.ready)} unit="in the backlog" curve=${{ curves: data.curves, figure: "ready" }} />
      <${Card} value=${number(data.sentPerSecond)} unit="/s sent" curve=${{ curves: data.curves, figure: "sent", unit: "/s" }} />
      <${Card} value=${number(data.acknowledgedPerSecond)} unit="/s acknowledged" curve=${{ curves: data.curves, figure: "acknowledged", unit: "/s" }} />
    </div>
    <div>${data.dead > 0 && data.may.includes("browse") && html`<${DeadLetters} ...${data} cause=${query.cause} causeId=${query.causeId} carried=${query.with} />`}</div>
    ${isStream(data) && html`<${Groups} ...${data} address=${address} />`}
    <${List} title="Consumers" from="${address}/consumers" columns=${consumerColumns(data, address)} />
    ${data.may.includes("browse") && isStream(data) && html`<${RetainedMessages} address=${address} nextOffset=${data.nextOffset} query=${query} />`}
    ${data.may.includes("browse") && (!isStream(data) || data.delayed + data.unacknowledged > 0) && html`<${WaitingMessages} address=${address} query=${query} data=${data} />`}
    <h2>Settings</h2>${pendingReplicas(data)}${facts(settingsOf(data))}`;
  return html`<h1>${name}</h1><${Resource} from=${address}>${view}<//>`;
}
