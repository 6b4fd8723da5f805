// The locks that are held, and the counters.
import { path, request } from "../api.js";
import { html } from "../preact.js";
import { confirmed } from "../ui/dialog.js";
import { actions, List, numeric, text } from "../ui/table.js";

const FILTER = "Part of a name, or a pattern";

const whole = (name) => html`<span title=${name}>${name}</span>`;

/* A fence or a value is compared digit by digit, and a long one arrives as a string. */
export const LOCK_COLUMNS = [
  text("Lock", "lock", whole),
  text("Holder", "holder", whole),
  text("Node", "node"),
  numeric("Fence", "fence", String),
  numeric("Waiting", "waiting"),
];
export const COUNTER_COLUMNS = [text("Counter", "counter", whole), numeric("Value", "value", String)];

const revoke = ({ lock, holder, may }) =>
  may.includes("administer") &&
  confirmed(
    "Revoke",
    `Takes ${lock} from ${holder}. The holder is told at its next renewal, and the lock is free when its lease ends.`,
    () => request("POST", path`locks/${lock}/revoke`),
  );

export const Locks = () => html`<h1>Locks and counters</h1>
  <${List} title="Locks" from="locks" filter=${FILTER} columns=${[...LOCK_COLUMNS, actions(revoke)]} empty="No lock is held" />
  <${List} title="Counters" from="counters" filter=${FILTER} columns=${COUNTER_COLUMNS} empty="No counters" />`;
