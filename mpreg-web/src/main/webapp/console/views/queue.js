// One queue: its figures, actions, consumers and waiting messages.
import { path, request } from "../api.js";
import { count, duration, list, number, time } from "../format.js";
import { html } from "../preact.js";
import { go } from "../route.js";
import { action, choice, confirmed, field } from "../ui/dialog.js";
import { Card } from "../ui/figures.js";
import { facts, idLink, Resource } from "../ui/parts.js";
import { messageBody, payloadFields } from "../ui/payload.js";
import { actions, derived, List, numeric, text } from "../ui/table.js";
import { DeadLetters } from "./dead-letters.js";
import { Messages } from "./messages.js";

function configure({ queue, settings, etag }, address) {
  const input = ([name, value]) =>
    typeof value === "boolean"
      ? choice(name, name, [`${value}`, `${!value}`])
      : field(name, name, { defaultValue: value, required: true, type: typeof value === "number" ? "number" : "text" });
  const typed = ([name, value]) => [name, { number: Number(value), boolean: value === "true", string: value }[typeof settings[name]]];
  return action("Configure", {
    question: `Changes the settings of ${queue}.`,
    fields: Object.entries(settings).map(input),
    run: async (values) => {
      const changed = Object.entries(values)
        .map(typed)
        .filter(([name, value]) => value !== settings[name]);
      await request("PATCH", address, Object.fromEntries(changed), { "If-Match": etag });
    },
  });
}

function toolbar(data, address) {
  const { queue, paused, may, ready, delayed, unacknowledged, dead, consumers } = data;
  const send = action("Send", {
    question: `Sends one message to ${queue}.`,
    fields: payloadFields(),
    run: async (values) => html`Sent as ${idLink((await request("POST", `${address}/messages`, messageBody(values))).messageId)}`,
  });
  const verb = paused ? "Resume" : "Pause";
  const administration = [
    confirmed(verb, `${verb}s the deliveries of ${queue} to ${count(consumers, "consumer")}.`, () =>
      request("POST", `${address}/${verb.toLowerCase()}`),
    ),
    configure(data, address),
    confirmed(
      "Purge",
      `Discards the ${count(ready + delayed, "waiting message")} of ${queue}.`,
      () => request("DELETE", `${address}/messages`),
      queue,
    ),
    confirmed(
      "Delete",
      `Deletes ${queue} with ${count(ready + delayed + unacknowledged + dead, "message")}.`,
      () => request("DELETE", address).then(() => go("queues")),
      queue,
    ),
  ];
  return html`<p class="bar">${may.includes("send") && send}${may.includes("administer") && administration}
    <span class="note">
      ${paused && html`<b class="warn">paused</b> · `}
      ${data.replicas.length > 1 ? `replicated on ${list(data.replicas)}; ${data.node} leads` : `on ${data.node}`}
      ${data.bindings.length > 0 && ` · bound to ${list(data.bindings)}`}
    </span>
  </p>`;
}

const consumerColumns = ({ may }, address) => [
  text("Consumer", "name"),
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

export function Queue({ name, query }) {
  const address = path`queues/${name}`;
  const view = (data) => html`${toolbar(data, address)}
    <div class="cards">
      <${Card} value=${number(data.ready)} unit="ready">oldest ${duration(data.oldestMs)}<//>
      <${Card} value=${number(data.unacknowledged)} unit="unacknowledged">p99 of the work ${duration(data.workP99Ms)}<//>
      <${Card} value=${number(data.delayed)} unit="delayed" />
      <${Card} value=${number(data.dead)} unit="dead letters" level=${data.dead ? "bad" : ""} />
    </div>
    <div class="cards">
      <${Card} value=${number(data.sentPerSecond)} unit="/s sent" series=${data.curves.series.sent ?? []} />
      <${Card} value=${number(data.acknowledgedPerSecond)} unit="/s acknowledged" series=${data.curves.series.acknowledged ?? []} />
    </div>
    <div>${data.dead > 0 && data.may.includes("browse") && html`<${DeadLetters} ...${data} cause=${query.cause} causeId=${query.causeId} />`}</div>
    <${List} title="Consumers" from="${address}/consumers" columns=${consumerColumns(data, address)} />
    ${data.may.includes("browse") && html`<${Messages} title="Waiting messages" from="${address}/messages" filter="Part of id, topic, header or payload" when=${text("Sent", "sentAt", time)} />`}
    <h2>Settings</h2>${facts(data.settings)}`;
  return html`<h1>${name}</h1><${Resource} from=${address}>${view}<//>`;
}
