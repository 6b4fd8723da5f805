// Why a queue stands, and the actions on single messages: remove, release, edit and move.
import { path, request, withQuery } from "../api.js";
import { count, number, words } from "../format.js";
import { html } from "../preact.js";
import { action, confirmed, field } from "../ui/dialog.js";
import { button, Notice, Resource } from "../ui/parts.js";
import { messageBody } from "../ui/payload.js";
import { BROWSE_MS, showPayload } from "./messages.js";

export const headersField = (headers = []) =>
  html`<label>Headers, one name=value a line<textarea name="headers" rows="2" defaultValue=${headers.map((one) => one.join("=")).join("\n")} /></label>`;

export function parseHeaders(lines) {
  const entry = (line) => {
    const at = line.indexOf("=");
    if (at < 1) throw new Error(`The header “${line}” is not name=value.`);
    return [line.slice(0, at).trim(), line.slice(at + 1).trim()];
  };
  return Object.fromEntries(
    lines
      .split("\n")
      .filter((line) => line.trim())
      .map(entry),
  );
}

const progress = ({ task, state, done, total, error }) => html`<progress max=${total} value=${done} />
  <p>${number(done)} of ${number(total)}: ${words(state)}</p>
  ${error && html`<${Notice}>${error.detail} (${error.code})<//>`}
  ${state === "RUNNING" && confirmed("Stop", "The remaining messages stay where they are.", () => request("DELETE", path`tasks/${task}`))}`;

export const rateField = () => field("Messages per second (empty: no limit)", "perSecond", { type: "number", min: 1 });

/** Returns the `run` of a dialog that starts a task and shows its progress. */
export const startTask =
  (address, body) =>
  async ({ target, perSecond }) => {
    const task = await request("POST", address, { ...body, target, perSecond: Number(perSecond) || undefined });
    return task.state === "RUNNING" ? html`<${Resource} from=${path`tasks/${task.task}`} everyMs=${500}>${progress}<//>` : progress(task);
  };

export const move = (subject, address, body, verb = "Move") =>
  action(verb, {
    question: ({ target }) => `Moves ${subject} to ${target || "…"}.`,
    fields: [field("Target queue", "target", { required: true }), rateField()],
    run: startTask(address, body),
  });

const addressOf = (queue, { messageId, state }) => withQuery(path`queues/${queue}/messages`, { messageId, state, payload: true });

/* The node names the sender, and a line cannot hold every header. These stay as they are. */
const isEditable = ([name, value]) => !/^(principal|mpreg\.roles)$|=|^\s|\s$|[\r\n]/i.test(name) && !/^\s|\s$|[\r\n]/.test(value);

export function edit(queue, row) {
  let shown;
  function fields({ items: [message] }) {
    shown ??= message;
    if (!shown) return html`<p>The message is no longer ${row.state}.</p>`;
    const { payload, headers } = shown;
    return html`${
      payload.text === undefined || payload.truncated
        ? html`<p class="note">The payload is binary or too long for this page, and stays as it is.</p>`
        : html`<label>Payload (${payload.contentType})<textarea name="payload" rows="6" defaultValue=${payload.text} /></label>`
    }${headersField(Object.entries(headers).filter(isEditable))}`;
  }
  async function run({ payload, headers: lines }) {
    if (lines === undefined) throw new Error("There is no message to edit.");
    const headers = parseHeaders(lines);
    const removeHeaders = Object.entries(shown.headers)
      .filter(isEditable)
      .map(([name]) => name)
      .filter((name) => !Object.hasOwn(headers, name));
    const body = { messageId: row.messageId, headers, removeHeaders };
    const { text, contentType } = shown.payload;
    const isJson = contentType === "application/json";
    const same = payload === undefined || payload === text.replace(/\r\n?/g, "\n");
    await request(
      "POST",
      path`queues/${queue}/messages/edit`,
      same ? body : messageBody({ payload, format: isJson ? "JSON" : "Text" }, isJson ? body : { ...body, contentType }),
    );
    shown = undefined;
  }
  return action("Edit", {
    question: `Overwrites message ${row.messageId}, with you as its sender. It keeps its state and its place.`,
    fields: html`<${Resource} from=${addressOf(queue, row)} everyMs=${BROWSE_MS}>${fields}<//>`,
    run,
  });
}

/** The actions on a message that is ready or delayed. Those of a stream can only be released or rejected. */
export function repairs({ queue, may, nextOffset }, row) {
  const { messageId, state } = row;
  if (!may.includes("administer") || !["ready", "delayed"].includes(state)) return null;
  const change = (verb, done) => async () => {
    const reply = await request("POST", path`queues/${queue}/messages/${verb}`, { messageIds: [messageId] });
    if (!reply[done].length) throw new Error(`The message is no longer ${state}.`);
  };
  const retained = nextOffset !== undefined;
  return [
    state === "delayed" && confirmed("Release", `Makes message ${messageId} ready now.`, change("release", "released")),
    state === "delayed" &&
      Boolean(row.lastError) &&
      confirmed("Reject", `Makes message ${messageId} a dead letter now, so that those behind it go on.`, change("reject", "rejected")),
    !retained &&
      may.includes("send") && [
        edit(queue, row),
        move(`message ${messageId}`, path`queues/${queue}/messages/move`, { state, filter: { messageIds: [messageId] } }),
      ],
    !retained && confirmed("Remove", `Removes message ${messageId} from ${queue}.`, change("remove", "removed"), queue),
  ];
}

export const tryNow = (queue) =>
  confirmed("Try now", `Tries the failed and postponed messages of ${queue} now.`, () =>
    request("POST", path`queues/${queue}/messages/retry`),
  );

export const moveBacklog = ({ queue, ready }) =>
  move(`the ${count(ready, "ready message")} of ${queue}`, path`queues/${queue}/messages/move`, { state: "ready" }, "Move all ready");

/** The reason for which a queue stands. It offers the actions on the message concerned. */
export function Why({ queue, data }) {
  const view = ({ stands, text, message }) => html`<section aria-label="Why" class=${stands ? "panel notice warn" : null}>
    ${stands ? html`<span role="status">${text}</span>` : html`<p class="note">${text}</p>`}
    ${stands && message && html`<p class="bar">${button("Show the message", () => showPayload(addressOf(queue, message), message.messageId))}${repairs(data, message)}</p>`}
  </section>`;
  return html`<${Resource} from=${path`queues/${queue}/why`}>${view}<//>`;
}
