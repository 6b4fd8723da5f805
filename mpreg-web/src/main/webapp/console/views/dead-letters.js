// The dead letters of a queue by cause, with redrive, move and discard.
import { path, request } from "../api.js";
import { count, number, shortened, time, words } from "../format.js";
import { html } from "../preact.js";
import { setQuery } from "../route.js";
import { action, confirmed, field } from "../ui/dialog.js";
import { button, Notice, Resource } from "../ui/parts.js";
import { actions, List, numeric, prose, text } from "../ui/table.js";
import { BROWSE_MS, Messages } from "./messages.js";

const progress = ({ task, state, done, total, error }) => html`<progress max=${total} value=${done} />
  <p>${number(done)} of ${number(total)}: ${words(state)}</p>
  ${error && html`<${Notice}>${error.detail} (${error.code})<//>`}
  ${state === "RUNNING" && confirmed("Stop", "The remaining messages stay dead letters.", () => request("DELETE", path`tasks/${task}`))}`;

function remedies(queue, filter, messages) {
  const subject = `${count(messages, "dead letter")} of ${queue}`;
  const rate = field("Messages per second (empty: no limit)", "perSecond", { type: "number", min: 1 });
  const start =
    (verb) =>
    async ({ target, perSecond }) => {
      const task = await request("POST", path`queues/${queue}/dead-letters/${verb}`, {
        filter,
        target,
        perSecond: Number(perSecond) || undefined,
      });
      return task.state === "RUNNING" ? html`<${Resource} from=${path`tasks/${task.task}`} everyMs=${500}>${progress}<//>` : progress(task);
    };
  return [
    action("Redrive", { question: `Returns ${subject} to ready.`, fields: rate, run: start("redrive") }),
    action("Move", {
      question: ({ target }) => `Moves ${subject} to ${target || "…"}.`,
      fields: [field("Target queue", "target", { required: true }), rate],
      run: start("move"),
    }),
    action("Discard", { question: `Discards ${subject}.`, typeName: queue, run: start("discard") }),
  ];
}

export function DeadLetters({ queue, dead, may, cause, causeId }) {
  const address = path`queues/${queue}/dead-letters`;
  const offer = (filter, messages) => may.includes("administer") && remedies(queue, filter, messages);
  const columns = [
    prose("Cause", "cause"),
    numeric("Messages", "messages"),
    text("First", "firstAt", time),
    text("Last", "lastAt", time),
    actions((row) => [
      button("Show", () => setQuery({ cause: shortened(row.cause, 200), causeId: row.causeId })),
      offer({ cause: row.cause }, row.messages),
    ]),
  ];
  return html`<${List} title="Dead letters by cause" from="${address}/causes" limit=${10} everyMs=${BROWSE_MS} columns=${columns} />
    ${may.includes("administer") && html`<p class="bar"><span class="note">All causes</span>${offer(undefined, dead)}</p>`}
    ${
      (cause || causeId) &&
      html`<${Messages} title="Dead letters: ${cause}" from=${address} query=${causeId ? { causeId } : { cause }} when=${text("Died", "diedAt", time)}
      moreActions=${({ messageId }) => offer({ messageIds: [messageId] }, 1)} />`
    }`;
}
