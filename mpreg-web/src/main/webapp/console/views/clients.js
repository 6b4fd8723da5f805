// Traffic, connections, their breakers, undecided transactions, and branches.
import { path, request, withQuery } from "../api.js";
import { bytes, count, list, percent, time } from "../format.js";
import { html, useState } from "../preact.js";
import { confirmed, show } from "../ui/dialog.js";
import { button, code, facts, Resource, state } from "../ui/parts.js";
import { Payload } from "../ui/payload.js";
import { actions, derived, List, numeric, prose, text } from "../ui/table.js";
import { ClientTraffic } from "./traffic.js";

export function breakerAction(me, breaker, current) {
  const [verb, effect] = current === "CLOSED" ? ["Open", "refused until the breaker is reset"] : ["Reset", "allowed again"];
  return (
    me.may.includes(breaker.startsWith("link:") ? "federation.breaker" : "transport.breaker") &&
    confirmed(`${verb} breaker`, `The traffic of ${breaker} will be ${effect}.`, () =>
      request("POST", path`breakers/${breaker}/${verb.toLowerCase()}`),
    )
  );
}

/** The operations of an undecided transaction. A payload is fetched only when asked for. */
function Operations({ from }) {
  const [cursor, setCursor] = useState();
  const columns = [
    text("Kind", "kind"),
    text("Target", "target", code),
    derived("Size", (row) => row.readable && bytes(row.bytes), "number"),
    actions((row) => (row.readable ? button("Payload", () => setCursor(String(row.position))) : "You may not read it")),
  ];
  const content = ({ items: [one] }) =>
    one?.readable && html`${facts({ target: one.target, ...one.options, ...one.headers })}<${Payload} payload=${one.payload} />`;
  return html`<${List} from=${from} ordered limit=${10} columns=${columns} />
    ${cursor && html`<${Resource} key=${cursor} from=${withQuery(from, { cursor, limit: 1, payload: true })}>${content}<//>`}`;
}

const showOperations = ({ transaction }) =>
  show(`Transaction ${transaction}`, html`<${Operations} from=${path`transactions/${transaction}/operations`} />`);

function decisions(me, { transaction, count: operations, targets }) {
  const decide = (label, verb, effect) =>
    me.may.includes(`transaction.${verb}`) &&
    confirmed(
      label,
      `${effect} ${count(operations, "operation")} on ${list(targets)}.`,
      () => request("POST", path`transactions/${transaction}/${verb}`),
      verb,
    );
  return [decide("Commit", "commit", "Carries out"), decide("Roll back", "rollback", "Discards")];
}

function branchActions(me, { transaction, state: current, targets }) {
  const decide = (label, verb) =>
    me.may.includes(`transaction.${verb}`) &&
    confirmed(
      `${label} by hand`,
      `This is a heuristic decision about ${list(targets)}. The transaction manager may decide otherwise, so go on only if its log is lost.`,
      () => request("POST", path`branches/${transaction}/${verb}`),
      verb,
    );
  return current === "PREPARED"
    ? [decide("Commit", "commit"), decide("Roll back", "rollback")]
    : me.may.includes("transaction.commit") &&
        confirmed("Forget", "The transaction manager will not learn the outcome.", () => request("DELETE", path`branches/${transaction}`));
}

export function Clients({ me }) {
  const transactions = [
    text("Transaction", "transaction", code),
    text("Application", "application"),
    text("Prepared", "preparedAt", time),
    prose("Reason", "reason"),
    actions((row) => [button("Messages", () => showOperations(row)), decisions(me, row)]),
  ];
  const branches = [
    prose("Xid", "xid"),
    text("State", "state", state),
    text("Application", "application"),
    text("Prepared", "preparedAt", time),
    actions((row) => branchActions(me, row)),
  ];
  const sessions = [
    text("Client", "client"),
    text("Name", "name"),
    text("User", "user"),
    derived("Roles", (row) => list(row.roles)),
    text("Node", "node"),
    text("Since", "openedAt", time),
    actions(
      (row) =>
        me.may.includes("session.end") &&
        confirmed("Disconnect", `Closes the connection of ${row.name || row.client}.`, () =>
          request("DELETE", path`sessions/${row.session}`),
        ),
    ),
  ];
  const breakers = [
    text("Breaker", "breaker", code),
    text("Client", "client"),
    text("State", "state", state),
    numeric("Success", "successRate", percent),
    actions((row) => breakerAction(me, row.breaker, row.state)),
  ];
  return html`<h1>Clients</h1>
    <${List} title="Undecided transactions" from="transactions" optional columns=${transactions} />
    <${List} title="Branches that wait for their transaction manager" from="branches" optional columns=${branches} />
    <${ClientTraffic} me=${me} />
    <${List} title="Connections" from="sessions" filter="Part of an address, name or user" columns=${sessions} />
    <${List} title="Circuit breakers" from="breakers" optional limit=${10} columns=${breakers} />`;
}
