// Downloads a backup; uploads, checks and restores one.
import { address, path, request, upload, withQuery } from "../api.js";
import { bytes, count, time, words } from "../format.js";
import { html, useState } from "../preact.js";
import { action, field } from "../ui/dialog.js";
import { button, Notice, onSubmit, Resource } from "../ui/parts.js";
import { derived, numeric, Table, text } from "../ui/table.js";

const PLAN = [
  text("Queue", "queue"),
  text("In the backup", "from"),
  derived("Step", ({ way }) => words(way)),
  numeric("Messages", "messages"),
];

const PART_BYTES = 4 << 20;

const items = (given) => given.split(/[\s,]+/).filter(Boolean);
const sentences = (all = [], prefix = "") => all.map((one) => html`<${Notice} level="warn">${prefix}${one}.<//>`);

/* The browser streams the file to the disk, but would show no reason for a refusal. */
function Download() {
  const [error, setError] = useState();
  async function download({ queues }) {
    const href = address(withQuery("backup", { queue: items(queues).join(",") }));
    try {
      if (!(await fetch(href, { method: "HEAD" })).ok) await request("GET", withQuery("backup", { queue: items(queues).join(",") }));
      Object.assign(document.createElement("a"), { href, download: "" }).click();
      setError();
    } catch (failure) {
      setError(failure);
    }
  }
  return html`<form class="panel" onSubmit=${onSubmit(download)}>
    <h2>Back up</h2>
    <p>Saves the running cluster in one file, which holds every payload. Check the download with <code>mpreg restore FILE --verify</code>.</p>
    <p class="bar">${field("Only these queues", "queues", { placeholder: "Names or patterns" })}<button class="primary">Download</button></p>
    ${error && html`<${Notice}>${error.message}<//>`}
  </form>`;
}

function options({ queues, rename, merge }) {
  const pairs = items(rename).map((pair) => pair.split("="));
  if (pairs.some((pair) => pair.length !== 2)) throw new Error("Write each renaming as OLD=NEW.");
  return { queues: items(queues), rename: Object.fromEntries(pairs), merge: Boolean(merge) };
}

function Restore({ state, forget }) {
  const { restore, phase, backup, plan, notes, total, done, added } = state;
  const [{ checked, error }, setCheck] = useState({});
  const run = (body) => request("POST", path`restores/${restore}/run`, body);
  async function check(given) {
    try {
      const chosen = options(given);
      setCheck({ checked: { chosen, ...(await run({ ...chosen, dryRun: true })) } });
    } catch (failure) {
      setCheck({ error: failure });
    }
  }
  const start =
    checked &&
    action("Restore", {
      question: `Restores ${count(checked.total, "message")} into ${count(checked.plan.length, "queue")}, which are paused meanwhile.`,
      run: () => run(checked.chosen).then(() => setCheck({})),
    });
  const open = phase === "VERIFIED" || phase === "FAILED";
  const shown = open ? checked : { plan, notes };
  return html`<p>
      The file is whole: ${count(backup.messages, "message")} of ${count(backup.queues.length, "queue")}, ${bytes(state.bytes)}, of cluster
      ${" "}${backup.cluster} at ${time(backup.createdAt)}.
    </p>
    ${sentences(backup.leftOut, "Not in the backup: ")}
    ${phase === "FAILED" && html`<${Notice}>The restore broke off, and its queues stay paused: ${state.error.detail}. Repeating it doubles nothing.<//>`}
    ${
      open &&
      html`<form class="bar" onSubmit=${onSubmit(check)} onInput=${() => setCheck({})}>
      ${field("Queues to restore", "queues", { placeholder: "All" })}${field("Rename", "rename", { placeholder: "OLD=NEW" })}
      ${field("Merge with present messages", "merge", { type: "checkbox" })}<button>Check</button>
    </form>`
    }
    ${error && html`<${Notice}>${error.message}<//>`}
    ${shown && html`<${Table} columns=${PLAN} rows=${shown.plan} empty="No queues" />${sentences(shown.notes)}`}
    ${phase === "RESTORING" && html`<progress max=${total} value=${done} />`}
    ${phase === "DONE" && html`<p role="status">Restored ${count(added, "message")}.</p>`}
    <p class="bar">${open && start}${button({ RESTORING: "Stop", DONE: "Close" }[phase] ?? "Discard the file", forget)}</p>`;
}

/* Servers and proxies limit the body of one request. */
async function uploadInParts(file, progress) {
  const { restore } = await upload(`restores?size=${file.size}`, new Blob());
  for (let offset = 0; offset < file.size; offset += PART_BYTES) {
    progress(offset / file.size);
    await upload(`${path`restores/${restore}/parts`}?offset=${offset}`, file.slice(offset, offset + PART_BYTES));
  }
  return restore;
}

function Upload() {
  const [{ id, share, error }, setState] = useState({ id: sessionStorage.restore });
  async function send({ target }) {
    if (target.files.length === 0) return;
    try {
      const restore = await uploadInParts(target.files[0], (part) => setState({ share: part }));
      sessionStorage.restore = restore;
      setState({ id: restore });
    } catch (failure) {
      setState({ error: failure });
    }
  }
  function forget() {
    sessionStorage.removeItem("restore");
    setState({});
    request("DELETE", path`restores/${id}`).catch(() => {});
  }
  return html`<section class="panel">
    <h2>Restore</h2>
    ${id && html`<${Resource} from=${path`restores/${id}`} everyMs=${500}>${(state) => html`<${Restore} key=${id} state=${state} forget=${forget} />`}<//>`}
    ${share === undefined ? field(id ? "Another backup file" : "Backup file", "file", { type: "file", onChange: send }) : html`<progress value=${share} />`}
    ${error && html`<${Notice}>${error.message}<//>`}
  </section>`;
}

export const Backup = () =>
  html`<h1>Backup</h1>
    <${Resource} from="me">
      ${({ may }) =>
        html`${may.includes("backup.create") ? html`<${Download} />` : html`<p>A backup needs the role mpreg-operator.</p>`}
        ${may.includes("backup.restore") ? html`<${Upload} />` : html`<p>A restore needs the role mpreg-admin.</p>`}`}
    <//>`;
