// The definitions of the cluster as a file: download one, or upload one, see its differences and apply them.
import { request, withQuery } from "../api.js";
import { number, words } from "../format.js";
import { html, useLayoutEffect, useState } from "../preact.js";
import { action } from "../ui/dialog.js";
import { button, Notice } from "../ui/parts.js";
import { derived, prose, Table, text } from "../ui/table.js";

const MAX_BYTES = 16 << 20;
const MAX_ROWS = 500;

const counted = (count, noun) => `${number(count)} ${noun}${count === 1 ? "" : "s"}`;
const lines = (texts) => texts.map((line) => html`<div>${line}</div>`);

const CHANGE_COLUMNS = [
  derived("Action", ({ action, destroys }) => html`<span class=${destroys ? "bad" : null}>${words(action)}</span>`),
  text("Kind", "kind"),
  prose("Name", "name"),
  derived("Settings", ({ settings, loss }) => html`${lines(settings)}${loss && html`<div class="bad">${loss}</div>`}`, "prose"),
];
const KEPT_COLUMNS = [text("Kind", "kind"), prose("Name", "name"), prose("Reason", "reason")];

async function download(cluster) {
  const { file } = await request("GET", "definitions");
  const href = URL.createObjectURL(new Blob([file], { type: "application/json" }));
  Object.assign(document.createElement("a"), { href, download: `mpreg-${cluster}.json` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/* The node decodes the bytes, so that every encoding is read as on the command line. */
function base64(file) {
  return new Promise((resolve, reject) => {
    if (file.size > MAX_BYTES) throw new Error("The file has more than 16 MiB.");
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result.split(",")[1] ?? "");
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(new Blob([file]));
  });
}

/* The changes that destroy come first, so that the limit of rows hides the others. */
function Differences({ plan: { changes, kept, unlisted } }) {
  const rows = [...changes.filter(({ destroys }) => destroys), ...changes.filter(({ destroys }) => !destroys)];
  return html`<${Table} columns=${CHANGE_COLUMNS} rows=${rows.slice(0, MAX_ROWS)} empty="No differences" />
    ${rows.length > MAX_ROWS && html`<p class="note">And ${number(rows.length - MAX_ROWS)} more; mpreg definitions diff lists all.</p>`}
    ${unlisted > 0 && html`<p class="note">The cluster has ${counted(unlisted, "definition")} more, which only pruning removes.</p>`}
    ${kept.length > 0 && html`<h2>Not in the file, but kept</h2><${Table} columns=${KEPT_COLUMNS} rows=${kept.slice(0, MAX_ROWS)} />`}`;
}

function apply({ changes, plan }, send, cluster) {
  const destroying = changes.filter(({ destroys }) => destroys).length;
  const messages = changes.reduce((sum, change) => sum + (change.messages ?? 0), 0);
  // Only removed queues have a count. A shorter retention deletes messages too.
  const deleted = messages > 0 ? `, and delete at least ${counted(messages, "message")}` : "";
  const loss = destroying > 0 ? ` ${number(destroying)} of them cannot be undone${deleted}.` : "";
  return action("Apply", {
    question: `Makes ${counted(changes.length, "change")} in ${cluster}.${loss}`,
    typeName: destroying > 0 && cluster,
    run: async () => `Made ${counted((await send({ plan })).changes.length, "change")}.`,
  });
}

export function Definitions({ me }) {
  const [upload, setUpload] = useState();
  const [prune, setPrune] = useState(false);
  const [{ plan, refusal, error }, setOutcome] = useState({});
  const post = (verb, query) => request("POST", withQuery(`definitions/${verb}`, { prune, ...query }), { base64: upload.base64 });
  const fail = (failure) => setOutcome({ error: failure });

  async function compare() {
    try {
      return { plan: await post("import", { dryRun: true }) };
    } catch (failure) {
      // Who may not make the changes may still see them.
      return post("diff").then(
        (differences) => ({ plan: differences, refusal: failure }),
        (wrong) => ({ error: wrong }),
      );
    }
  }

  // Before the next paint, so that the differences of the file before are never offered for this one.
  useLayoutEffect(() => {
    let wanted = true;
    setOutcome({});
    if (upload) compare().then((outcome) => wanted && setOutcome(outcome));
    return () => {
      wanted = false;
    };
  }, [upload, prune]);

  async function choose({ target }) {
    const [file] = target.files;
    try {
      if (file) setUpload({ name: file.name, base64: await base64(file) });
    } catch (failure) {
      fail(failure);
    }
    // Otherwise the same file could not be chosen again after an edit.
    target.value = "";
  }

  const send = (query) => post("import", query).finally(() => setUpload({ ...upload }));
  const problem = error ?? refusal;
  return html`<h1>Definitions</h1>
    <p class="note">Queues, regions, policies, schedules and rules as one file for version control.</p>
    <p class="bar">
      ${button("Download", () => download(me.cluster).catch(fail))}
      ${button("Upload…", () => document.getElementById("definitions-file").click())}
      <input id="definitions-file" type="file" hidden onChange=${choose} />
      <label><input type="checkbox" checked=${prune} onChange=${({ target }) => setPrune(target.checked)} /> Prune what the file lacks</label>
      ${plan?.changes.length > 0 && !refusal && apply(plan, send, me.cluster)}
    </p>
    ${upload && html`<h2>Differences from ${upload.name}</h2>`}
    ${problem && html`<${Notice} level=${error ? "bad" : "warn"}>${lines(problem.message.split("\n"))}<//>`}
    ${plan ? html`<${Differences} plan=${plan} />` : upload && !error && html`<progress />`}`;
}
