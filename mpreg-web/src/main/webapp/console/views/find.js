// The results of the search field: workflows, queues, functions, regions, schedules, locks, counters, messages and events with that name or id.
import { time } from "../format.js";
import { html } from "../preact.js";
import { href, setQuery } from "../route.js";
import { button } from "../ui/parts.js";
import { List, text } from "../ui/table.js";
import { REGION_COLUMNS } from "./cache.js";
import { FUNCTION_COLUMNS } from "./calls.js";
import { EVENT_COLUMNS } from "./events.js";
import { COUNTER_COLUMNS, LOCK_COLUMNS } from "./locks.js";
import { Messages } from "./messages.js";
import { QUEUE_COLUMNS } from "./queues.js";
import { SCHEDULE_COLUMNS } from "./schedules.js";
import { FoundWorkflow } from "./workflows.js";

export const Find = ({ name, query }) => html`<h1>Results for “${name}”</h1>
  <a href=${href("topics", name)}>Open it as a topic or pattern</a>
  <${FoundWorkflow} name=${name} />
  <${List} title="Queues" from="queues" query=${{ filter: name }} columns=${QUEUE_COLUMNS} />
  <${List} title="Functions" from="functions" query=${{ filter: name }} columns=${FUNCTION_COLUMNS} />
  <${List} title="Regions" from="regions" query=${{ filter: name }} columns=${REGION_COLUMNS} />
  <${List} title="Schedules" from="schedules" optional query=${{ filter: name }} columns=${SCHEDULE_COLUMNS} />
  <${List} title="Locks" from="locks" optional query=${{ filter: name }} columns=${LOCK_COLUMNS} />
  <${List} title="Counters" from="counters" optional query=${{ filter: name }} columns=${COUNTER_COLUMNS} />
  ${
    query.messages
      ? html`<${Messages} title="Messages with this text" from="messages" query=${{ filter: name }} when=${text("Sent", "sentAt", time)} everyMs=${60_000} empty="None on this page" />`
      : html`<p class="bar">${button("Search the messages of all queues", () => setQuery({ messages: "1" }))}</p>`
  }
  <${List} title="Events with this id" from="timeline" query=${{ id: name }} ordered columns=${EVENT_COLUMNS} />`;
