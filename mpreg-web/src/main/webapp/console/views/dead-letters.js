// The dead letters of a queue by cause, with redrive, move and discard.
import { path } from "../api.js";
import { count, shortened, time } from "../format.js";
import { html } from "../preact.js";
import { setQuery } from "../route.js";
import { CarriedFilter, carriedOf, validFilter } from "../ui/carried.js";
import { action } from "../ui/dialog.js";
import { button } from "../ui/parts.js";
import { actions, List, numeric, prose, text } from "../ui/table.js";
import { BROWSE_MS, Messages } from "./messages.js";
import { edit, move, rateField, startTask } from "./repairs.js";

/* `messages` is their number, or the value that selects them. */
function remedies(queue, filter, messages) {
  const subject = `${typeof messages === "number" ? count(messages, "dead letter") : `all dead letters with ${messages}`} of ${queue}`;
  const address = (verb) => path`queues/${queue}/dead-letters/${verb}`;
  const start = (verb) => startTask(address(verb), { filter });
  return [
    action("Redrive", { question: `Returns ${subject} to ready.`, fields: rateField(), run: start("redrive") }),
    move(subject, address("move"), { filter }),
    action("Discard", { question: `Discards ${subject}.`, typeName: queue, run: start("discard") }),
  ];
}

export function DeadLetters({ queue, dead, may, cause, causeId, carried }) {
  const address = path`queues/${queue}/dead-letters`;
  const offer = (filter, messages) => may.includes("administer") && remedies(queue, filter, messages);
  const wanted = validFilter(carried);
  const title = `Dead letters${cause ? `: ${cause}` : ""}${wanted ? ` with ${wanted}` : ""}`;
  const columns = [
    prose("Cause", "cause"),
    numeric("Messages", "messages"),
    text("First", "firstAt", time),
    text("Last", "lastAt", time),
    actions((row) => [
      button("Show", () => setQuery({ cause: shortened(row.cause, 200), causeId: row.causeId, with: "" })),
      offer({ cause: row.cause }, row.messages),
    ]),
  ];
  return html`<${List} title="Dead letters by cause" from="${address}/causes" query=${{ patterns: true }} limit=${10} everyMs=${BROWSE_MS} columns=${columns} />
    ${may.includes("administer") && html`<p class="bar"><span class="note">All causes</span>${offer(undefined, dead)}</p>`}
    <p class="bar"><${CarriedFilter} text=${carried} clears=${{ cause: "", causeId: "" }} />${wanted && offer({ headers: carriedOf(wanted, "mpreg.carried.") }, wanted)}</p>
    ${
      (cause || causeId || wanted) &&
      html`<${Messages} name="dead-letters" title=${title} from=${path`queues/${queue}/messages`} query=${{ state: "dead", with: wanted, ...(causeId ? { causeId } : { cause }) }} filter="Part of id, header or payload" when=${text("Died", "diedAt", time)}
      moreActions=${(row) => [may.includes("administer") && may.includes("send") && edit(queue, row), offer({ messageIds: [row.messageId] }, 1)]} />`
    }`;
}
