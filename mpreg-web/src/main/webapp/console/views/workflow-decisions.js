// An operator's verdicts and edits, for one call of a workflow or for all workflows of a kind.
import { path, request } from "../api.js";
import { list, number } from "../format.js";
import { html, useState } from "../preact.js";
import { action, choice, field } from "../ui/dialog.js";
import { link, Notice } from "../ui/parts.js";

const REFUSALS_SHOWN = 5;

/* JSON goes on as it was typed, so that its numbers keep their digits. */
function checked(json, what) {
  try {
    JSON.parse(json);
    return json;
  } catch (failure) {
    throw new Error(`${what} must be JSON: ${failure.message}.`);
  }
}

const body = (fields, values) => `${JSON.stringify(fields).slice(0, -1)}${values ? `,${values}` : ""}}`;

function VerdictFields({ hasValue, mayBeDone = true }) {
  const [verdict, setVerdict] = useState("");
  return html`<label>Verdict<select name="decision" required onChange=${({ target }) => setVerdict(target.value)}>
      <option value="">Choose…</option>
      ${mayBeDone && html`<option value="DONE">Done: it has had its effect</option>`}
      <option value="NOT_DONE">Not done: it has had no effect</option>
    </select></label>
    ${hasValue && verdict === "DONE" && html`<label>Its value as JSON<textarea name="payload" rows="4" placeholder="null" /></label>`}`;
}

const verdictValue = ({ payload }) => payload?.trim() && `"payload":${checked(payload, "The value")}`;

const BY_KEY = 'an object sets single ones by name or by position from 0, such as {"2": "EUR"}';

const argumentsField = (hint, json) =>
  html`<label>Arguments as JSON<textarea name="json" rows="6" required defaultValue=${json} /><small class="note">${hint}</small></label>`;

const editValues = (name, json) => `"${name}":${checked(json, "The arguments")}`;

const decide = ({ requestId }, { step, isUndo }, decision, values) =>
  request("POST", path`workflows/${requestId}/decide`, body({ decision, step: step.name, compensation: isUndo }, values)).then(() => null);

function effectOfVerdict({ step, isUndo }, hasStopped) {
  if (isUndo) return `If it is done, ${step.name} counts as undone. If not, ${step.name} stays done, and the workflow ends as failed.`;
  if (!step.plans)
    return "If it is done, the workflow takes your value as its answer. If not, the step fails, and those with a compensation are undone.";
  return hasStopped
    ? "The workflow has stopped, so no further stage begins in either case."
    : "Only the application can plan the next stage, so the verdict can only be that it is not done. The step then fails, and the workflow stops.";
}

/** The action that ends a call, which has its `step` and `isUndo`. */
export function verdict(workflow, call) {
  const hasStopped = !!workflow.cause;
  return action("Verdict", {
    question: `Find out first whether ${call.function} has had its effect; it is not called again. ${effectOfVerdict(call, hasStopped)}`,
    fields: html`<${VerdictFields} hasValue=${!call.isUndo && !call.step.plans} mayBeDone=${!call.step.plans || hasStopped} />`,
    typeName: call.step.name,
    run: (given) => decide(workflow, call, given.decision, verdictValue(given)),
  });
}

/** The action that changes the arguments of a call. */
export function edit(workflow, call) {
  const next = workflow.nextTries?.find(({ step, compensation }) => step === call.step.name && compensation === call.isUndo);
  return action("Edit", {
    question: `Changes the arguments with which ${call.function} is called${call.state === "RETRYING" ? ", and tries it now" : ""}. Its idempotency key stays the same.`,
    fields: argumentsField(`An array replaces all positional ones; ${BY_KEY}.`, next?.args),
    run: ({ json }) => decide(workflow, call, "EDIT", editValues(json.trim().startsWith("[") ? "args" : "setArgs", json)),
  });
}

async function decideAll(fields, values) {
  const tallies = [];
  do {
    tallies.push(await request("POST", "workflow-decisions", body({ ...fields, cursor: tallies.at(-1)?.next }, values)));
  } while (tallies.at(-1).next);
  const sum = (name) => number(tallies.reduce((total, tally) => total + tally[name], 0));
  const missing = [...new Set(tallies.flatMap((tally) => tally.missing))];
  const refusals = tallies.flatMap((tally) => tally.refusals).slice(0, REFUSALS_SHOWN);
  return html`<p>${sum("done")} done, ${sum("refused")} refused.</p>
    ${missing.length > 0 && html`<${Notice}>No answer from ${list(missing)}. Repeat this for the workflows there.<//>`}
    ${refusals.map(({ requestId, message }) => html`<p class="note">${link("workflows", requestId)}: ${message}</p>`)}`;
}

/** The actions for all open workflows that a selection with a `kind` lists. */
export function forAll(selection) {
  const all = `all ${selection.stuck ? "stuck" : "open"} workflows of the kind ${selection.kind} in this list`;
  const which = () => [
    field("Step", "step", { required: true, placeholder: "NAME, or latest:NAME in whichever stage" }),
    choice("Call", "call", ["the step", "its compensation"]),
  ];
  const send = (decision, { step, call }, values) => decideAll({ ...selection, decision, step, compensation: call !== "the step" }, values);
  return html`<p class="bar">
    ${action("Retry all", { question: `Ends the pauses of ${all}.`, run: () => decideAll({ ...selection, decision: "TRY_NOW" }) })}
    ${action("Edit all", {
      question: `Replaces or adds arguments in ${all}.`,
      fields: [which(), argumentsField(`The others stay: ${BY_KEY}.`)],
      typeName: selection.kind,
      run: (given) => send("EDIT", given, editValues("setArgs", given.json)),
    })}
    ${action("Verdict for all", {
      question: `Ends one call in ${all} that have tried it. A step that is not done fails, and those with a compensation are undone.`,
      fields: [which(), html`<${VerdictFields} hasValue />`],
      typeName: selection.kind,
      run: (given) => send(given.decision, given, verdictValue(given)),
    })}
  </p>`;
}
