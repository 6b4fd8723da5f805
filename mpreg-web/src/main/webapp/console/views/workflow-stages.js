// The stages of a workflow, its parent and its children, and the words for the steps that the node runs itself.
import { path, useResource } from "../api.js";
import { list, number, time } from "../format.js";
import { html, useState } from "../preact.js";
import { link, Notice } from "../ui/parts.js";
import { derived, Pager, Table } from "../ui/table.js";

const OWN = "mpreg.workflow.";
const STAGE = /^s(\d+)-/;
const CHILDREN_PER_PAGE = 10;
const CHILD_POLL_MS = 3000;

const WORDS = new Map([
  ["either", "join the paths"],
  ["child", "run a child"],
  ["undo-child", "undo the child"],
  ["await-parent", "wait for the parent"],
  ["await", "wait for a workflow"],
]);

/** The short name of a function that the node runs itself, such as "child". */
export const ownFunction = (call) => (call.function.startsWith(OWN) ? call.function.slice(OWN.length) : undefined);

/** Says in words what the node does in a call; nothing for the function of an application. */
export function inWords(step, call) {
  if (ownFunction(call) !== "value") return WORDS.get(ownFunction(call));
  if (step.waits?.some((wait) => wait.signal)) return "wait for a signal";
  return /^(s\d+-)?sleep(-\d+)?$/.test(step.name) ? "sleep" : undefined;
}

const isStaged = (stages) => !!stages && (stages.present.number > 1 || !!stages.present.planningStep);

/** Tells each step its `stage`, whether it `plans` the next one or is `final`, and the id of its `child`. */
export function withStages({ steps, stages, ...workflow }) {
  const children = new Map(stages?.children.map(({ step, requestId }) => [step, requestId]));
  const stageOf = ({ name, call }) => (ownFunction(call) === "await-parent" ? stages.present.number : Number(name.match(STAGE)?.[1] ?? 1));
  const numbers = isStaged(stages) ? steps.map(stageOf) : [];
  const endsEarlierStage = (index) => numbers[index] < stages.present.number && numbers[index + 1] !== numbers[index];
  return {
    ...workflow,
    stages,
    steps: steps.map((step, index) => ({
      ...step,
      stage: numbers[index],
      plans: numbers.length > 0 && (step.name === stages.present.planningStep || endsEarlierStage(index)),
      final: !!stages?.roundIsFinal,
      child: children.get(step.name),
    })),
  };
}

/** Whether a child has done its steps, so that only its parent can undo them. */
export const awaitsParent = ({ state, endedAt, steps }) =>
  !endedAt && state !== "COMPENSATING" && steps.some(({ call }) => ownFunction(call) === "await-parent" && call.state !== "PENDING");

export const ParentNotice = ({ workflow }) =>
  workflow.stages?.parent &&
  awaitsParent(workflow) &&
  html`<${Notice} level="good">Its steps are done. It stays open while its parent can still undo them. To undo them now, cancel ${link("workflows", workflow.stages.parent)}.<//>`;

function stepNames({ steps, stepCount }) {
  const names = steps.map((name) => name.replace(STAGE, ""));
  return list(stepCount > names.length ? names.toSpliced(-1, 0, `${number(stepCount - names.length)} more`) : names) || "no steps";
}

/** Shows the parent, the present stage and the trail of earlier ones. */
export function Stages({ workflow: { stages, endedAt } }) {
  if (!isStaged(stages) && !stages?.parent) return null;
  const { trail, present, parent, roundIsFinal } = stages;
  const forgotten = (trail[0] ?? present).number - 1;
  const card = (stage) => html`<li class="panel" aria-current=${stage === present && "step"}>
    <b>Stage ${number(stage.number)}</b>
    <p class="note">round ${number(stage.round)} · ${time(stage.begunAt)}</p><p title=${stepNames(stage)}>${stepNames(stage)}</p>
  </li>`;
  return html`<section aria-label="Stages">
    <p class="bar">
      ${isStaged(stages) && html`<span>${endedAt ? "Ended in" : "Now in"} <b>stage ${number(present.number)}</b>, round ${number(present.round)}.${roundIsFinal && " The steps of this round are final."}</span>`}
      ${parent && html`<span>A child of ${link("workflows", parent)}.</span>`}
    </p>
    ${
      trail.length > 0 &&
      html`<div class="trail" tabindex="0" role="group" aria-label="Trail"><ol>
      ${forgotten > 0 && html`<li class="note">${number(forgotten)} earlier</li>`}${[...trail, present].map(card)}
    </ol></div>`
    }
  </section>`;
}

const isUndoing = (compensation) => !/^(PENDING|SKIPPED)$/.test(compensation.state);
// A child that was stopped has refused, which counts as a failure.
const mayHaveStarted = ({ call }) => call.state !== "PENDING" && !(call.state === "CANCELLED" && call.failures === 0);

/** Names the child of a step, as a link once it may exist. */
export const childLink = (step) => (mayHaveStarted(step) ? link("workflows", step.child) : step.child);

function ChildState({ step, parent, condition }) {
  const { data, error } = useResource(mayHaveStarted(step) && path`workflows/${step.child}`, CHILD_POLL_MS);
  const note = (text) => html`<span class="note" title=${error?.message}>${text}</span>`;
  if (!mayHaveStarted(step)) return note("not started");
  if (!data) return error && note("unknown");
  // Of a workflow whose result was dropped, only the state is left.
  if (data.steps.length > 0 && data.stages?.parent !== parent) return note("another workflow has this id");
  return awaitsParent(data) && !data.stuck ? html`<span class="good">done</span> · can be undone` : condition(data);
}

/** Lists the children of the present round, the unfinished ones first. Only those on the page are asked for their state. */
export function Children({ workflow, condition }) {
  const [turned, turn] = useState(0);
  const rank = ({ call, compensation }) => {
    const latest = isUndoing(compensation) ? compensation : call;
    return { SUCCEEDED: 3, PENDING: 2, WAITING: 1, RUNNING: 1 }[latest.state] ?? 0;
  };
  const all = workflow.steps.filter((step) => step.child).toSorted((one, other) => rank(one) - rank(other));
  if (all.length === 0) return null;
  const last = Math.floor((all.length - 1) / CHILDREN_PER_PAGE);
  const page = Math.min(turned, last);
  const columns = [
    derived("Child", childLink),
    derived(
      "State",
      (step) => html`<${ChildState} key=${step.child} step=${step} parent=${workflow.requestId} condition=${condition} />`,
      "whole",
    ),
    derived("Step", (step) => step.name),
  ];
  const done = all.filter(({ call, compensation }) => call.state === "SUCCEEDED" && !isUndoing(compensation)).length;
  return html`<section aria-label="Children">
    <h2>Children <span class="note">${number(done)} of ${number(all.length)} done</span></h2>
    <${Table} columns=${columns} rows=${all.slice(page * CHILDREN_PER_PAGE, (page + 1) * CHILDREN_PER_PAGE)} />
    <${Pager} page=${page} last=${last} total=${all.length} turn=${turn} />
  </section>`;
}
