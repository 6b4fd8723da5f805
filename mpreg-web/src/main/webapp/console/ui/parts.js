// Small elements that all views use.
import { useResource } from "../api.js";
import { count, list, shortened, words } from "../format.js";
import { html } from "../preact.js";
import { href } from "../route.js";

const TONES = {
  good: /^(HEALTHY|SUCCEEDED|CLOSED|UP|CURRENT)$/,
  warn: /^(DEGRADED|WARNING|HALF_OPEN|JOINING|RUNNING|RETRYING|COMPENSATING|BEHIND|STOPPING)$/,
  bad: /^(CRITICAL|SILENT|FAILED|TIMED_OUT|OPEN|DOWN|AWAY|STUCK|BROKEN)$/,
};

export const tone = (constant) => Object.keys(TONES).find((name) => TONES[name].test(constant));
export const state = (constant) => html`<span class=${tone(constant)}>${words(constant)}</span>`;
export const code = (text) => html`<code title=${text}>${text}</code>`;
export const link = (page, name) => name && html`<a href=${href(page, name)} title=${name}>${name}</a>`;
export const button = (label, action, style) => html`<button type="button" class=${style} onClick=${() => action()}>${label}</button>`;
export const idLink = (id, page = "events") =>
  html`<a href=${href(page, id)} title=${id}><code>${id.length > 14 ? `${id.slice(0, 4)}…${id.slice(-8)}` : id}</code></a>`;

/** A list of names and values; empty values are left out. */
export const facts = (values) =>
  html`<dl>${Object.entries(values).map(([name, value]) => (value ?? "") !== "" && html`<dt>${name}</dt><dd>${String(value)}</dd>`)}</dl>`;

/** A submit handler that passes the fields of its form, trimmed unless they are a payload. */
export const onSubmit = (action) => (event) => {
  event.preventDefault();
  action(
    Object.fromEntries(
      [...new FormData(event.target, event.submitter)].map(([name, value]) => [name, name === "payload" ? value : value.trim()]),
    ),
  );
};

export const Notice = ({ level = "bad", children }) => html`<p class="panel notice ${level}" role="status"><span>${children}</span></p>`;

/** Polls an address and passes the data to its child, a function. Shows errors, missing parts and staleness. */
export function Resource({ from, everyMs, children: view }) {
  const { data, error, stale } = useResource(from, everyMs);
  return html`<div aria-busy=${!data && !error}>
    <div>
      ${error && html`<${Notice}>${error.message}<//>`}
      ${data?.unanswered?.length > 0 && html`<${Notice} level="warn">Incomplete: no answer from ${list(data.unanswered)}.<//>`}
      ${data?.leaderless?.length > 0 && html`<${Notice}>No node serves ${count(data.leaderless.length, "queue")} now: ${shortened(list(data.leaderless), 500)}<//>`}
    </div>
    <div class=${stale ? "stale" : ""}>${data && view(data)}</div>
  </div>`;
}
