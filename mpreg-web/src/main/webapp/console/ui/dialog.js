// Modal dialogs: one that shows something, and one that asks before an action.
import { refresh } from "../api.js";
import { html, render, useState } from "../preact.js";
import { button, Notice, onSubmit } from "./parts.js";

function open(title, content) {
  const dialog = Object.assign(document.createElement("dialog"), { className: "panel", ariaLabel: title });
  dialog.onclose = () => {
    render(null, dialog);
    dialog.remove();
    refresh();
  };
  render(html`<h2>${title}</h2>${content(() => dialog.close())}`, dialog);
  document.body.appendChild(dialog).showModal();
}

export const show = (title, content) => open(title, (close) => html`${content}<p class="bar">${button("Close", close)}</p>`);

export const field = (label, name, attributes) => html`<label>${label}<input name=${name} autocomplete="off" ...${attributes} /></label>`;
export const choice = (label, name, options) =>
  html`<label>${label}<select name=${name}>${options.map((option) => html`<option>${option}</option>`)}</select></label>`;

function Question({ verb, question, fields, typeName, run, close }) {
  const [{ busy, error, result }, setState] = useState({});
  const [values, setValues] = useState({});
  async function submit({ typed, ...given }) {
    try {
      if (typeName && typed !== typeName) throw new Error(`Type ${typeName} to confirm.`);
      setState({ busy: true });
      const outcome = await run(given);
      refresh();
      if (outcome) setState({ result: outcome });
      else close();
    } catch (failure) {
      setState({ error: failure });
    }
  }
  if (result) return html`<div role="status">${result}</div><p class="bar">${button("Close", close)}</p>`;
  return html`<form onSubmit=${onSubmit(submit)} onInput=${({ target }) => setValues({ ...values, [target.name]: target.value })}>
    <p>${typeof question === "function" ? question(values) : question}</p>
    ${fields}
    ${typeName && field(html`<span>This cannot be undone. Type <b>${typeName}</b> to confirm.</span>`, "typed")}
    <div>${error && html`<${Notice}>${error.message}<//>`}${busy && html`<progress />`}</div>
    <p class="bar">${button("Cancel", close)}<button class="primary" disabled=${busy}>${verb}</button></p>
  </form>`;
}

/**
 * A button that asks `question` and then calls `run` with the values of `fields`. The dialog shows what `run`
 * resolves to, or closes. `typeName` must be typed to confirm.
 */
export const action = (verb, options) =>
  button(
    `${verb}…`,
    () => open(verb, (close) => html`<${Question} verb=${verb} close=${close} ...${options} />`),
    options.typeName && "bad",
  );

/** An action without fields or result. */
export const confirmed = (verb, question, send, typeName) => action(verb, { question, typeName, run: () => send().then(() => null) });
