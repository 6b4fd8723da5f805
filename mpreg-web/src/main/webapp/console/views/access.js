// Permission rules, and the users who are limited or blocked.
import { path, request } from "../api.js";
import { list, number, time } from "../format.js";
import { html } from "../preact.js";
import { action, field } from "../ui/dialog.js";
import { actions, derived, List, prose, text } from "../ui/table.js";

/* Resolves to what the dialog should still say, if anything. */
async function change(method, address, body) {
  const { warnings = [], provisional, unanswered } = await request(method, address, body);
  const notes = [
    ...warnings.map((warning) => `The rule ${warning}.`),
    provisional && "Only this node has the change, until the registry has a leader again.",
    unanswered.length > 0 && `Not confirmed by ${list(unanswered)}; a node follows when it is current.`,
  ].filter(Boolean);
  return notes.length > 0 && ["Done.", ...notes].map((note) => html`<p>${note}</p>`);
}

const required = { required: true };
const undo = (verb, question, address) => action(verb, { question, run: () => change("DELETE", address) });

const putRule = (verb, known) =>
  action(verb, {
    question: "The rule acts on all nodes at once. Subscriptions, consumers and functions that lose their right end.",
    fields: [
      !known && field("Name", "rule", required),
      field("Rule", "text", { ...required, defaultValue: known?.text, placeholder: "deny all on payroll.# to user:guest" }),
    ],
    run: (given) => change("PUT", path`rules/${known?.rule ?? given.rule}`, { text: given.text }),
  });

/** The button that limits a user; it asks for the name if none is given. */
export const limitUser = (user) =>
  action("Limit", {
    question: `The cluster refuses the requests of ${user ?? "the user"} beyond this rate, until further notice.`,
    fields: [
      !user && field("User", "user", required),
      field("Requests a second", "perSecond", { ...required, type: "number", min: 1 }),
      field("Reason", "reason"),
    ],
    run: (given) => change("PUT", path`users/${user ?? given.user}/limit`, { perSecond: Number(given.perSecond), reason: given.reason }),
  });

/** The button that blocks a user; it asks for the name if none is given. */
export const blockUser = (user) =>
  action("Block", {
    question: `Ends all connections of ${user ?? "the user"}, and refuses new ones on all nodes until further notice.`,
    fields: [!user && field("User", "user", required), field("Reason", "reason")],
    run: (given) => change("PUT", path`users/${user ?? given.user}/block`, { reason: given.reason }),
  });

export function Access({ me }) {
  const mayChange = !me.secured || me.roles.includes("mpreg-admin");
  const rules = [
    text("Name", "rule"),
    prose("Rule", "text", (rule, row) => html`${rule}${row.warnings.map((warning) => html`<p class="warn">It ${warning}.</p>`)}`),
    text("Source", "source"),
    text("By", "by"),
    text("Since", "since", time),
    actions(
      (row) =>
        mayChange &&
        row.source === "registry" && [
          putRule("Edit", row),
          undo("Remove", `Removes ${row.rule} from all nodes: ${row.text}`, path`rules/${row.rule}`),
        ],
    ),
  ];
  const users = [
    text("User", "user"),
    derived("State", (row) => (row.kind === "block" ? "blocked" : `limited to ${number(row.perSecond)}/s`)),
    prose("Reason", "reason"),
    text("By", "by"),
    text("Since", "since", time),
    actions((row) => mayChange && undo("Lift", `Lifts the ${row.kind} of ${row.user} on all nodes.`, path`users/${row.user}/${row.kind}`)),
  ];
  return html`<h1>Access</h1>
    <${List} title="Rules" from="rules" filter="Part of a name or rule" empty="No rules: the roles decide" columns=${rules}>
      ${mayChange && putRule("Add a rule")}
    <//>
    <${List} title="Limited and blocked users" from="restrictions" filter="Part of a name or reason" columns=${users}>
      ${mayChange && me.secured && [limitUser(), blockUser()]}
    <//>`;
}
