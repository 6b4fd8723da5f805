// Workflows by kind, state and time, and one of them with its graph and its steps.
import { path, request, useResource, withQuery } from "../api.js";
import { count, duration, list, number, shortened, time, words } from "../format.js";
import { html, useState } from "../preact.js";
import { go, href, setQuery } from "../route.js";
import { CarriedFilter, carriedOf, validFilter } from "../ui/carried.js";
import { CommandGraph } from "../ui/command-graph.js";
import { confirmed } from "../ui/dialog.js";
import { code, link, Notice, onSubmit, Resource, state, tone } from "../ui/parts.js";
import { actions, derived, List, numeric, Pager, prose, Table, text } from "../ui/table.js";
import { edit, forAll, verdict } from "./workflow-decisions.js";
import { OpenWaits, StepDetails, TimeAxis } from "./workflow-history.js";
import { awaitsParent, Children, inWords, ownFunction, ParentNotice, Stages, withStages } from "./workflow-stages.js";

const STATES = ["WAITING", "RUNNING", "COMPENSATING", "SUCCEEDED", "FAILED", "COMPENSATED", "CANCELLED"];
const CAUSES = ["DECLINED", "EXPIRED", "BROKEN"];
const STEPS_PER_PAGE = 25;
const NAMES_SHOWN = 3;
const ERROR_LENGTH = 400;

const some = (names) =>
  list(names.slice(0, NAMES_SHOWN)) + (names.length > NAMES_SHOWN ? ` and ${number(names.length - NAMES_SHOWN)} more` : "");
const sentence = (clause) => clause && `${clause[0].toUpperCase()}${clause.slice(1)}.`;
const isHeld = (call) => call.state === "RETRYING" && !call.dueAt;
const condition = (item) =>
  html`${isHeld(item) ? "held" : state(item.state)}${item.cause && item.cause !== item.state && html` · ${state(item.cause)}`}${item.inDoubt && html` · <b class="warn">in doubt</b>`}${item.stuck && html` · <b class="bad">stuck</b>`}`;
const age = ({ submittedAt, endedAt }) => duration(Math.max(0, (endedAt ? Date.parse(endedAt) : Date.now()) - Date.parse(submittedAt)));

const WORKFLOWS = [
  text("Workflow", "requestId", (id) => link("workflows", id)),
  derived("State", condition, "whole"),
  text("Kind", "kind"),
  text("Functions", "functions", (names) => html`<span title=${list(names)}>${list(names)}</span>`),
  text("User", "owner"),
  text("Node", "node"),
  text("Submitted", "submittedAt", time),
  derived("Duration", age, "number"),
];

function tabs({ counts, stuck, byCause }, query) {
  const tab = (label, amount, { state = "", stuck = false, cause = "" }, style) =>
    html`<button aria-pressed=${(query.state ?? "") === state && !!query.stuck === stuck && (query.cause ?? "") === cause}
      onClick=${() => setQuery({ state, stuck, cause })}>
      ${label} <b class=${amount ? style : "note"}>${number(amount)}</b>
    </button>`;
  const all = Object.values(counts).reduce((sum, amount) => sum + amount, 0);
  return html`<p class="bar" role="group" aria-label="States">
    ${tab("all", all, {})}${tab("stuck", stuck, { stuck: true }, "bad")}
    ${STATES.map((name) => tab(words(name), counts[name] ?? 0, { state: name }))}
  </p><p class="bar" role="group" aria-label="Causes">
    <span>By cause</span>${CAUSES.map((cause) => tab(words(cause), byCause[cause], { cause }, tone(cause)))}
  </p>`;
}

const instant = (local) => (local && !Number.isNaN(Date.parse(local)) ? new Date(local).toISOString() : undefined);

function search({ kinds = {} }, query) {
  const change = ({ target }) => setQuery({ [target.name]: target.value });
  const moment = (label, name) =>
    html`<label>${label} <input type="datetime-local" name=${name} defaultValue=${query[name]} onChange=${change} /></label>`;
  const names = [...new Set([...Object.keys(kinds), query.kind].filter(Boolean))];
  return html`<p class="bar">
    <select name="kind" aria-label="Kind" value=${query.kind ?? ""} onChange=${change}>
      <option value="">All kinds</option>${names.map((kind) => html`<option value=${kind}>${kind} (${number(kinds[kind] ?? 0)})</option>`)}
    </select>
    ${moment("Submitted from", "from")}${moment("until", "until")}
    <${CarriedFilter} text=${query.with} />
  </p>`;
}

const selection = ({ state, stuck, kind, from, until }) => ({ state, stuck: !!stuck, kind, from: instant(from), until: instant(until) });

const mayDecideAll = ({ may, counts, stuck }, query) =>
  query.kind &&
  !query.cause &&
  (!query.with || validFilter(query.with)) &&
  may.includes("cancel") &&
  counts.WAITING + counts.RUNNING + counts.COMPENSATING + stuck > 0;

export const Workflows = ({ query }) => html`<h1>Workflows</h1>
  <form class="bar" onSubmit=${onSubmit(({ id }) => go("workflows", id))}>
    <input type="search" name="id" required aria-label="Workflow id" placeholder="Workflow id" /><button>Open</button>
  </form>
  <${List} from="workflows" ordered columns=${WORKFLOWS}
    query=${{ ...selection(query), cause: query.cause, with: validFilter(query.with) }}
    notice=${(page) => [search(page, query), tabs(page, query), mayDecideAll(page, query) && forAll({ ...selection(query), carried: carriedOf(validFilter(query.with)) })]}
    empty=${(query.stuck ? "No workflow is stuck" : "No workflows") + (validFilter(query.with) ? ` with ${query.with}` : "")} />`;

/** The workflow with this id as a table, or nothing. */
export function FoundWorkflow({ name }) {
  const { data } = useResource(path`workflows/${name}`, 8000);
  return data && html`<h2>Workflow</h2><${Table} columns=${WORKFLOWS} rows=${[data]} />`;
}

const calls = ({ call, compensation }) => (compensation ? [call, compensation] : [call]);
const isUndoing = ({ compensation }) => compensation && compensation.state !== "PENDING";

/* The tests for the step that an operator looks for, most urgent first. */
const URGENCY = [
  (call) => call.stuck,
  (call) => call.state === "RETRYING",
  (call) => call.state === "RUNNING",
  (call) => call.state === "FAILED" || call.state === "TIMED_OUT",
  (call) => call.state === "WAITING",
];
const mostUrgent = (steps) => URGENCY.map((test) => steps.find((step) => calls(step).some(test))).find(Boolean) ?? steps[0];

const progress = (call) =>
  (call.stuck ? "stuck" : words(call.state)) +
  (call.failures > (call.state === "FAILED" ? 1 : 0) ? ` · ${count(call.failures, "failure")}` : "");

function caption({ call, awaits }) {
  if (call.state !== "WAITING") return progress(call);
  if (awaits.length > 0) return `waits for ${list(awaits)}`;
  return call.dueAt ? `until ${time(call.dueAt)}` : progress(call);
}

/* Moves the names that a workflow lists into its steps. */
const marked = ({ steps, staysDone = [], awaitsVerdict = [], ...workflow }) => ({
  ...workflow,
  steps: steps.map((step) => ({ ...step, staysDone: staysDone.includes(step.name), awaitsVerdict: awaitsVerdict.includes(step.name) })),
});
const standing = (step) => (step.awaitsVerdict ? "waits for a verdict" : step.staysDone && "stays done");

function asCommand(step) {
  const undo = isUndoing(step) && step.compensation;
  const latest = undo || step.call;
  const isUndone = undo?.state === "SUCCEEDED";
  const undoing = isUndone
    ? "undone"
    : undo
      ? `undo ${progress(undo)}`
      : step.compensation && (step.child ?? (step.final ? "final" : "can be undone"));
  return {
    ...step,
    done: step.call.state === "SUCCEEDED",
    notable: calls(step).some((call) => URGENCY.slice(0, -1).some((test) => test(call))),
    status: latest.stuck ? "STUCK" : !isUndone && latest.state,
    faint: isUndone || /^(PENDING|SKIPPED|CANCELLED)$/.test(latest.state),
    lines: [
      inWords(step, step.call) ?? step.call.function,
      standing(step) || caption(step),
      step.plans ? "plans the next stage" : undoing,
    ].filter(Boolean),
  };
}

function meaningOfSkip(step, call, compensating) {
  const { name, child } = step;
  if (compensating) {
    const stops = child ? `the workflow waits no longer for its child ${child}` : `${call.function} is not tried again`;
    return `Gives up undoing ${name}: ${stops}, and whatever ${name} has done stays until you undo it by hand. The other compensations go on, and the workflow ends as failed.`;
  }
  if (child) return `Goes on without waiting for the child ${child}. The child is not stopped, and this workflow never undoes it.`;
  if (ownFunction(call) === "await-parent") return "Ends this child as succeeded now. Its parent cannot undo its steps after that.";
  if (inWords(step, call) === "sleep") return `Ends ${name} now, and goes on.`;
  const omitted = ownFunction(call) ? "" : `${call.function} is not called, `;
  return `Goes on without ${name}: ${omitted}the step counts as succeeded with the value null, and it is never undone. An earlier try may have had its effect.`;
}

/* A loop that never waits is held before its planning step is tried. */
const isHeldLoop = (step, call) => step.plans && isHeld(call) && call.failures === 0 && call.error?.startsWith("MPREG-1429");
const takesVerdict = (step, call) => !ownFunction(call) && !isHeldLoop(step, call);

function skip(workflow, step, call) {
  const { name } = step;
  const compensating = workflow.state === "COMPENSATING";
  const meaning = meaningOfSkip(step, call, compensating);
  return confirmed(
    "Skip",
    meaning,
    () => request("POST", path`workflows/${workflow.requestId}/skip`, { command: name, compensating }),
    name,
  );
}

function stepColumns(workflow, focus, select) {
  const name = ({ step, isUndo }) =>
    isUndo
      ? html`<span class="note">↳ undo</span>`
      : html`<button class="name" title=${step.name} aria-pressed=${step.name === focus} onClick=${() => select(step.name)}>${step.name}</button>`;
  // A compensation that waits for its turn is not due yet.
  const decisions = (row) => [
    row.state === "RETRYING" && takesVerdict(row.step, row) && verdict(workflow, row),
    (row.state === "RETRYING" || (row.step.name === focus && /^(PENDING|WAITING)$/.test(row.state))) &&
      takesVerdict(row.step, row) &&
      !row.step.awaitsVerdict &&
      edit(workflow, row),
    (row.state === "RETRYING" || (row.state === "WAITING" && !row.isUndo)) && !row.step.plans && skip(workflow, row.step, row),
  ];
  const stateOf = (row) => {
    if (row.isUndo) return row.step.final ? html`<span class="note">not due any more</span>` : condition(row);
    return standing(row.step) ? html`<b class="warn">${standing(row.step)}</b>` : condition(row);
  };
  const functionOf = (row) => {
    const said = inWords(row.step, row);
    return said
      ? html`<span title=${row.function}>${said}</span>`
      : html`${code(row.function)}${row.step.plans && html` <span class="note">· plans</span>`}`;
  };
  return [
    derived("Step", name),
    derived("State", stateOf, "whole"),
    derived("Function", functionOf),
    derived("After", ({ step, isUndo }) => !isUndo && some([...step.awaits, ...step.dependsOn]), "words"),
    numeric("Failures", "failures", (failures) => number(failures || undefined)),
    text("Next try", "dueAt", time),
    prose(
      "Latest error",
      "error",
      (error, row) =>
        error && html`<span class=${row.state === "SUCCEEDED" ? "note" : ""} title=${error}>${shortened(error, ERROR_LENGTH)}</span>`,
    ),
    actions((row) => workflow.may.includes("cancel") && !workflow.endedAt && !(row.isUndo && row.step.final) && decisions(row)),
  ];
}

/* The page follows the step in focus until the user turns it, and again once the user has `chosen` another step. */
function Steps({ workflow, focus, chosen, select }) {
  const [wanted, setWanted] = useState("");
  const [turned, turn] = useState({});
  const searched = (step) => [
    step.name,
    step.child,
    ...calls(step).flatMap((call) => [call.function, inWords(step, call), words(call.state), progress(call), call.error]),
  ];
  const steps = workflow.steps.filter((step) => !wanted || list(searched(step)).toLowerCase().includes(wanted));
  const pageOf = (index) => Math.floor(Math.max(0, index) / STEPS_PER_PAGE);
  const last = pageOf(steps.length - 1);
  const view = `${chosen} ${wanted}`;
  const page = Math.min(last, turned[view] ?? pageOf(steps.findIndex(({ name }) => name === focus)));
  const shown = steps.slice(page * STEPS_PER_PAGE, (page + 1) * STEPS_PER_PAGE);
  // Every child has the same undo, which matters only once it is due.
  const listed = (step) => (step.child && !isUndoing(step) ? [step.call] : calls(step));
  const rows = shown.flatMap((step) => listed(step).map((call) => ({ ...call, step, isUndo: call !== step.call })));
  const onInput = ({ target }) => setWanted(target.value.trim().toLowerCase());
  return html`<section aria-label="Steps">
    <h2>Steps</h2>
    ${workflow.steps.length > STEPS_PER_PAGE && html`<p class="bar"><input type="search" aria-label="Filter steps" placeholder="Part of a name, state or error" onInput=${onInput} /></p>`}
    <${TimeAxis} workflow=${workflow} steps=${shown} focus=${focus} />
    <${Table} columns=${stepColumns(workflow, focus, select)} rows=${rows} empty="Nothing matches the filter"
      group=${({ step }) => step.stage && `Stage ${number(step.stage)}`} />
    <${Pager} page=${page} last=${last} total=${steps.length} turn=${(to) => turn({ [view]: to })} />
  </section>`;
}

function verdictOn(workflow, step) {
  const call = calls(step).find((one) => one.stuck);
  return takesVerdict(step, call) && verdict(workflow, { ...call, step, isUndo: call !== step.call });
}

function effectOfCancel({ steps, stages }) {
  const undone =
    steps.some((step) => step.compensation) && !stages?.roundIsFinal
      ? "Running steps with a compensation may end. Then each step that has succeeded is undone, if it has a compensation."
      : "The steps that have succeeded are not undone.";
  return [
    "No further step starts.",
    undone,
    stages?.present.round > 1 && "Earlier rounds stay done.",
    stages?.children.length > 0 && !stages.roundIsFinal && "Its children are cancelled and undone too.",
    stages?.parent && `The step of its parent ${stages.parent} then fails, which stops the parent.`,
  ]
    .filter(Boolean)
    .join(" ");
}

function controls(workflow) {
  const { requestId, state, steps, endedAt } = workflow;
  const post = (verb) => () => request("POST", path`workflows/${requestId}/${verb}`);
  if (endedAt) {
    return [
      confirmed("Retry now", "Sends the result to the target of onEnd again.", post("retry")),
      confirmed("Give up the message", "The target of onEnd never gets the result. It stays readable here.", post("cancel")),
    ];
  }
  const retrying = steps.flatMap(calls).filter((call) => call.state === "RETRYING");
  return [
    retrying.length > 0 &&
      confirmed(
        "Retry now",
        steps.some((step) => isHeldLoop(step, step.call))
          ? "Lets the loop run as many stages again without a wait."
          : `Ends the pause before the next try of ${some([...new Set(retrying.map((call) => call.function))])}.`,
        post("retry"),
      ),
    state !== "COMPENSATING" && !awaitsParent(workflow) && confirmed("Cancel the workflow", effectOfCancel(workflow), post("cancel")),
  ];
}

const carriedLink = ([name, value]) =>
  html`<a href=${href("workflows", "", { with: `${name}=${value}` })} title="All workflows with this value">${name}=${shortened(value, 60)}</a>`;

export function Workflow({ name, query }) {
  const select = (step) => setQuery({ step });
  const view = (report) => {
    const workflow = withStages(marked(report));
    const { steps, stuck, reason, trouble, remedy, endedAt } = workflow;
    if (steps.length === 0) {
      return html`<p class="bar"><span>${condition(workflow)}</span><span class="note">${reason}</span></p><${Stages} workflow=${workflow} />`;
    }
    const commands = steps.map(asCommand);
    const focus = commands.find((command) => command.name === query.step) ?? mostUrgent(commands);
    const held = steps.filter((step) => calls(step).some((call) => call.stuck));
    const heldUp = held.map((step) => (step.call.stuck ? step.name : `undoing ${step.name}`));
    return html`
      <div>
        ${stuck && html`<${Notice}><b>Stuck${held.length > 0 && ` at ${some(heldUp)}`}</b>${trouble && `: ${trouble}`}<br />${sentence(remedy)}<//>`}
        ${reason && reason !== trouble && html`<${Notice} level=${tone(workflow.state) === "bad" ? "bad" : "warn"}>${shortened(reason, ERROR_LENGTH)}<//>`}
        ${report.staysDone && html`<${Notice} level="warn">Stays done, and is not undone: <b>${some(report.staysDone)}</b><//>`}
        <${ParentNotice} workflow=${workflow} />
      </div>
      <p class="bar">
        <span>${condition(workflow)}</span><a href=${href("events", workflow.correlationId)}>Timeline</a>
        ${endedAt && html`<a href=${withQuery("api/v1/workflows/-/result", { workflow: name })}>Result as JSON</a>`}
        ${workflow.may.includes("cancel") && [held.length === 1 && verdictOn(workflow, held[0]), controls(workflow)]}
        <span class="note">${workflow.kind && `${workflow.kind} · `}${workflow.owner && `${workflow.owner} `}on ${workflow.node} · ${time(workflow.submittedAt)} · ${age(workflow)}</span>
      </p>
      ${workflow.carried && html`<p class="bar"><span>Carries</span>${Object.entries(workflow.carried).map(carriedLink)}</p>`}
      <${Stages} workflow=${workflow} />
      <${OpenWaits} workflow=${workflow} />
      <${CommandGraph} label="Steps" commands=${commands} focus=${focus} onSelect=${select} />
      <${Children} workflow=${workflow} condition=${condition} />
      <${Steps} workflow=${workflow} focus=${focus?.name} chosen=${query.step} select=${select} />
      ${focus && html`<${StepDetails} step=${focus} />`}`;
  };
  return html`<h1>Workflow ${code(name)}</h1><${Resource} from=${withQuery(path`workflows/${name}`, { payload: true })} everyMs=${1000}>${view}<//>`;
}
