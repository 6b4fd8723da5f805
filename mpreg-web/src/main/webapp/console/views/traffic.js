// The rates of clients, applications, users and topics.
import { bytes, list, number } from "../format.js";
import { html } from "../preact.js";
import { currentRoute, href, setQuery } from "../route.js";
import { link } from "../ui/parts.js";
import { derived, List, numeric, text } from "../ui/table.js";

const client = ({ transport, address, application }) => list([application, address ? `${transport} ${address}` : transport]);
const named = (name) => name || "(none)";
const RATES = [
  numeric("In/s", "messagesInPerSecond"),
  numeric("Out/s", "messagesOutPerSecond"),
  numeric("Bytes in/s", "bytesInPerSecond", bytes),
  numeric("Bytes out/s", "bytesOutPerSecond", bytes),
  numeric("Publish", "publicationsPerSecond"),
  numeric("Send", "sendsPerSecond"),
  numeric("Call", "callsPerSecond"),
  numeric("Cache", "cacheRequestsPerSecond"),
  numeric("Refused", "refusalsPerSecond"),
];
const SUMS = [numeric("Connections", "connections"), numeric("New/s", "connectsPerSecond"), ...RATES];
const GROUPS = {
  clients: [
    "By connection",
    "Part of an address, name or user",
    [derived("Client", client), text("User", "user"), text("Node", "node"), ...RATES],
  ],
  applications: ["By application", "Part of a name", [text("Application", "application", named), ...SUMS]],
  users: ["By user", "Part of a name", [text("User", "user", named), ...SUMS]],
};
const TOPICS = [
  text("Topic", "topic", (topic) => link("topics", topic)),
  numeric("Published/s", "publicationsPerSecond"),
  numeric("Bytes/s", "bytesPerSecond", bytes),
  derived("Main publisher", ({ publisher }) => publisher && list([publisher.user, client(publisher)])),
];

const error = ({ errorPerSecond }) =>
  errorPerSecond > 0 && html`<p class="note">Only the busiest are counted: a rate may be up to ${number(errorPerSecond)}/s too low.</p>`;

export function ClientTraffic({ me }) {
  const asked = currentRoute().query.by;
  const by = Object.hasOwn(GROUPS, asked) ? asked : "clients";
  const [, filter, columns] = GROUPS[by];
  return html`<${List} key=${by} title="Traffic" from="traffic/${by}" filter=${filter} limit=${10} notice=${error} columns=${columns}>
    <select aria-label="Group the traffic" value=${by} onChange=${({ target }) => setQuery({ by: target.value })}>
      ${Object.entries(GROUPS).map(([value, [label]]) => html`<option value=${value}>${label}</option>`)}
    </select>
    ${me.secured && me.roles.includes("mpreg-admin") && html`<a href=${href("access")}>Limit or block a user</a>`}
  <//>`;
}

export const TopicTraffic = () =>
  html`<${List} title="Busiest topics" from="traffic/topics" filter="Part of a topic" limit=${10} notice=${error} columns=${TOPICS}
    empty="Nothing was published in the last seconds" />`;
