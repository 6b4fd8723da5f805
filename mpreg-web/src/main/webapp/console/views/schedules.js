// The list of schedules, and one schedule with its definition.
import { path, request, withQuery } from "../api.js";
import { bytes, duration, list, time, words } from "../format.js";
import { html, useState } from "../preact.js";
import { go, setQuery } from "../route.js";
import { action, choice, confirmed, field } from "../ui/dialog.js";
import { button, code, facts, link, Notice, Resource } from "../ui/parts.js";
import { messageBody, Payload, payloadFields } from "../ui/payload.js";
import { derived, List, text } from "../ui/table.js";

const UNIT_MS = { ms: 1, s: 1000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000 };

const dueTimes = ({ cron, zone, everyMs }) => (cron ? html`${code(cron)} <small>${zone}</small>` : `every ${duration(everyMs)}`);
const target = ({ queue, topic }) => html`${queue ? link("queues", queue) : link("topics", topic)}${topic && html` <small>topic</small>`}`;
const destination = ({ queue, topic }) => (queue ? `queue ${queue}` : `topic ${topic}`);

function condition({ paused, undeclared, failure }) {
  const flaws = list([failure && "failing", paused && "paused", undeclared && "no longer declared"]);
  return html`<span class=${failure ? "bad" : flaws ? "warn" : "good"} title=${failure}>${flaws || "active"}</span>`;
}

export const SCHEDULE_COLUMNS = [
  text("Schedule", "schedule", (name) => link("schedules", name)),
  derived("Due", dueTimes),
  derived("To", target),
  text("Next", "next", time),
  text("Last", "last", time),
  derived("State", condition, "prose"),
];

function controls(row) {
  const { schedule, paused } = row;
  const post = (verb) => request("POST", path`schedules/${schedule}/${verb}`);
  return [
    action("Run now", {
      question: `Sends one additional message of ${schedule} to ${destination(row)}.`,
      run: async () => `Ran ${schedule} with the due time ${time((await post("run")).due)}.`,
    }),
    paused
      ? confirmed("Resume", `${schedule} goes on with its next due time.`, () => post("resume"))
      : confirmed("Pause", `${schedule} sends nothing until it is resumed. The due times of the pause are never sent.`, () =>
          post("pause"),
        ),
  ];
}

function remove({ schedule, application, undeclared }) {
  const returns = application && !undeclared ? ` ${application} declares it again at its next start.` : "";
  const send = () => request("DELETE", path`schedules/${schedule}`).then(() => go("schedules"));
  return confirmed("Remove", `Removes ${schedule}; the messages that it has sent stay.${returns}`, send, schedule);
}

async function put({ schedule, due, zone, kind, to, missed, overlap, ...content }) {
  const [, amount, unit] = due.match(/^(\d+(?:\.\d+)?) ?(ms|s|m|min|h|d)$/) ?? [];
  const times = unit ? { everyMs: Math.round(amount * UNIT_MS[unit]) } : { cron: due };
  const body = messageBody(content, { ...times, zone: zone || undefined, [kind]: to, missed, overlap });
  const { created } = await request("PUT", path`schedules/${schedule}`, body);
  return html`${created ? "Created" : "Replaced"} ${link("schedules", schedule)}`;
}

const create = () =>
  action("Create", {
    question: "Creates a schedule, or replaces the one with this name.",
    fields: [
      field("Name", "schedule", { required: true }),
      html`<div class="pair">
        ${field("Cron, or an interval", "due", { required: true, placeholder: "0 3 * * *   or   15m" })}
        ${field("Time zone of cron", "zone", { placeholder: "UTC" })}
        ${choice("Send to a", "kind", ["queue", "topic"])}${field("Queue or topic", "to", { required: true })}
        ${choice("Missed due times", "missed", ["ONCE", "SKIP", "ALL"])}${choice("Overlap", "overlap", ["ALLOW", "SKIP"])}
      </div>`,
      payloadFields(),
    ],
    run: put,
  });

export function Schedules({ query, me }) {
  const only = (name, label) =>
    html`<label><input type="checkbox" checked=${!!query[name]} onChange=${({ target }) => setQuery({ [name]: target.checked })} /> ${label}</label>`;
  return html`<h1>Schedules</h1>
    <${List} from="schedules" limit=${50} query=${{ failing: query.failing, undeclared: query.undeclared }} empty="No schedules"
      filter="Part of a name, queue or topic" columns=${SCHEDULE_COLUMNS}>
      ${only("failing", "only failing")}${only("undeclared", "only no longer declared")}${me.may.includes("schedule.put") && create()}
    <//>`;
}

export function Schedule({ name }) {
  const [payload, setPayload] = useState(false);
  const view = (data) => html`
    ${data.failure && html`<${Notice}>It cannot send: ${data.failure}<//>`}
    ${data.undeclared && html`<${Notice} level="warn">${data.application} no longer declares it. It goes on until somebody removes it.<//>`}
    <p class="bar">${data.may.includes("schedule") && [controls(data), remove(data)]}
      <span class="note">${data.paused && html`<b class="warn">paused</b> · `}to ${target(data)}</span>
    </p>
    <div class="panel padded">
      ${facts({
        Cron: data.cron,
        "Time zone": data.cron && data.zone,
        Interval: duration(data.everyMs),
        Next: time(data.next),
        Last: time(data.last) || "never",
        "Missed due times": words(data.missed),
        Overlap: words(data.overlap),
        "Declared by": data.application,
        Payload: bytes(data.bytes),
      })}
      ${data.payload ? html`<${Payload} payload=${data.payload} />` : button("Show payload", () => setPayload(true))}
    </div>`;
  return html`<h1>${name}</h1><${Resource} from=${withQuery(path`schedules/${name}`, { payload })}>${view}<//>`;
}
