// The tries and waits of a workflow's steps on one time axis, and the details of one step.
import { path, request } from "../api.js";
import { duration, list, time } from "../format.js";
import { html } from "../preact.js";
import { action } from "../ui/dialog.js";
import { code } from "../ui/parts.js";
import { messageBody } from "../ui/payload.js";
import { derived, prose, Table, text } from "../ui/table.js";
import { childLink, inWords } from "./workflow-stages.js";

const TICKS = [0, 0.25, 0.5, 0.75, 1];

const triesOf = (call) => call?.tries ?? [];
const allTries = (step) => [...triesOf(step.call), ...triesOf(step.compensation)];
const subject = (wait) => html`${wait.signal ? "the signal" : "an event on"} ${code(wait.name)}`;

/* The steps are those of one round, which may have begun years after the submission. Its first stage may have left the trail. */
function roundBegunAt({ steps, stages, submittedAt }) {
  if (!(stages?.present.round > 1)) return Date.parse(submittedAt);
  const kept = [...stages.trail, stages.present].find(({ round }) => round === stages.present.round);
  return steps.flatMap(allTries).reduce((first, one) => Math.min(first, Date.parse(one.startedAt)), Date.parse(kept.begunAt));
}

/* The time at which the last predecessor of a step has ended. */
function reachedAt({ steps }, step, start) {
  const before = new Set(step.dependsOn);
  // A skipped step has no time of its own.
  for (const skipped of steps.filter(({ call }) => call.state === "SKIPPED").sort((one, other) => other.level - one.level)) {
    if (before.has(skipped.name)) for (const name of skipped.dependsOn) before.add(name);
  }
  const ends = steps.filter(({ name }) => before.has(name)).map(({ call }) => triesOf(call).at(-1)?.endedAt);
  return Math.max(start, ...ends.filter(Boolean).map(Date.parse));
}

function spans(workflow, step, start, now) {
  const span = (what, style) => (one) => ({
    from: Date.parse(one.startedAt),
    to: one.endedAt ? Date.parse(one.endedAt) : now,
    style: !one.endedAt ? "running" : one.error ? "failed" : style,
    title: one.error ?? what,
  });
  const tries = triesOf(step.call).map(span("try", "done"));
  const waited = tries[0]?.from ?? (step.call.state === "WAITING" ? now : Date.parse(step.waits?.at(-1)?.endedAt));
  const from = reachedAt(workflow, step, start);
  const wait = waited > from ? [{ from, to: waited, style: "waiting", title: "waiting" }] : [];
  return [...wait, ...tries, ...triesOf(step.compensation).map(span("undo", "undone"))];
}

/** Draws some steps of a workflow. */
export function TimeAxis({ workflow, steps, focus }) {
  const start = roundBegunAt(workflow);
  // The browser's clock may be behind the node's.
  const known = workflow.steps.flatMap(allTries).reduce((last, one) => Math.max(last, Date.parse(one.endedAt ?? one.startedAt)), start + 1);
  const end = Math.max(known, workflow.endedAt ? Date.parse(workflow.endedAt) : Date.now());
  const share = (millis) => `${(100 * Math.max(0, millis)) / (end - start)}%`;
  const bar = ({ from, to, style, title }) =>
    html`<i class=${style} style=${{ left: share(from - start), width: share(to - from) }} title=${`${title} · ${duration(Math.max(0, to - from))}`} />`;
  const lane = (step) =>
    html`<span class=${step.name === focus ? "" : "note"} title=${step.name}>${step.name}</span><div class="lane">${spans(workflow, step, start, end).map(bar)}</div>`;
  return html`<div class="time-axis" role="img" aria-label="The tries of the steps over time">
    ${steps.map(lane)}<span />
    <div class="ticks note">${TICKS.map((tick) => html`<span>${duration(tick * (end - start))}</span>`)}</div><span />
    <div class="key note">${["waiting", "running", "done", "failed", "undone"].map((style) => html`<span><i class=${style} />${style}</span>`)}</div>
  </div>`;
}

function sendSignal({ requestId }, { name, fields }) {
  const sample = fields.length > 0 ? JSON.stringify(Object.fromEntries(fields.map((field) => [field, null])), null, 2) : "null";
  return action(`Send ${name}`, {
    question: `Ends one wait of ${requestId} for ${name}. This cannot be taken back.`,
    fields: html`<label>Payload as JSON<textarea name="payload" rows="6" defaultValue=${sample} /></label>`,
    run: ({ payload }) =>
      request("POST", path`workflows/${requestId}/signal`, messageBody({ payload, format: "JSON" }, { signal: name })).then(
        ({ delivered }) => (delivered ? null : "The signal is kept until the workflow can take it."),
      ),
  });
}

/** Says what a workflow waits for now. */
export function OpenWaits({ workflow }) {
  const line = (step) => (wait) =>
    html`<p class="bar">
      <span><b>${step.name}</b> waits for ${subject(wait)}${wait.until ? ` until ${time(wait.until)}` : ", without a time limit"}.</span>
      ${wait.signal && workflow.may.includes("cancel") && sendSignal(workflow, wait)}
    </p>`;
  return workflow.steps
    .filter((step) => step.call.state === "WAITING")
    .slice(0, 10)
    .flatMap((step) => (step.waits ?? []).filter((wait) => wait.open).map(line(step)));
}

const TRIES = [
  derived("Try of", (tried) => tried.words ?? code(tried.function)),
  text("Started", "startedAt", time),
  derived("Took", ({ startedAt, endedAt }) => (endedAt ? duration(Date.parse(endedAt) - Date.parse(startedAt)) : "runs"), "number"),
  text("Node", "node"),
  prose("Error", "error"),
];

/** Shows the payloads and the tries of a step. */
export function StepDetails({ step }) {
  const { name, call, compensation, waits = [] } = step;
  const payloads = [
    ["Child", childLink(step)],
    ["Arguments", call.arguments],
    [step.plans ? "Plan" : "Result", call.result],
    ["Arguments of the undo", compensation?.arguments],
    ["Received", list(waits.filter((wait) => wait.messageId).map((wait) => `${wait.name} at ${time(wait.endedAt)}`))],
  ].filter(([, value]) => value);
  const rows = [call, compensation].flatMap((one) =>
    triesOf(one).map((tried) => ({ ...tried, function: one.function, words: inWords(step, one) })),
  );
  return html`<section aria-label="Details of the step">
    <h2>Step ${code(name)}</h2>
    <div class="payloads">${payloads.map(([label, value]) => html`<span class="note">${label}</span><code>${value}</code>`)}</div>
    <${Table} columns=${TRIES} rows=${rows} empty="No try is recorded" />
  </section>`;
}
