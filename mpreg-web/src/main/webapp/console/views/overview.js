// The first page: problems, then rates and nodes.
import { useResource } from "../api.js";
import { bytes, count, duration, number, percent, time, words } from "../format.js";
import { html } from "../preact.js";
import { href } from "../route.js";
import { Card } from "../ui/figures.js";
import { Notice, Resource, tone } from "../ui/parts.js";
import { Nodes } from "./cluster.js";

const SHOWN = 20;
/* Further problems are folded away, so that the curves stay on the screen. */
const UNFOLDED = 3;
/* The alerts that are fetched to be sorted under their causes. */
const SORTED = 500;
const SINCE = / \(since \S+\)$/;

function remedy({ alert, subjectKind, subject }) {
  if (alert === "workflow_misfit") return href("workflows");
  if (alert === "workflow_stuck") return href("workflows", "", { stuck: true });
  if (alert === "expiring" && subject.startsWith("mpreg.")) return href("queues", "", { own: true });
  const pages = {
    queue: href("queues", subject),
    schedule: href("schedules", subject),
    monitor: href("applications"),
    receiver: href("applications"),
    outbox: href("applications"),
    application: href("applications"),
    transactions: href("clients"),
    system: href("events", "", { system: subject, failed: alert === "error_rate" }),
  };
  return pages[subjectKind] ?? href("cluster");
}

const alertNotice = (alert) => html`<${Notice} level=${tone(alert.severity)}>
  <a href=${remedy(alert)}>${alert.message.replace(SINCE, "")}</a><br />
  <small>${words(alert.severity)} · ${alert.node} · since ${time(alert.since)}</small>
<//>`;

const explains = (cause, { alert, subject }) => cause.explains.some((one) => one.alert === alert && subject.startsWith(one.subject));

function causeNotice(cause, symptoms) {
  const serious = cause.cause === "NO_MAJORITY" || symptoms.some(({ severity }) => severity === "CRITICAL");
  return html`<section class="panel notice cause ${serious ? "bad" : "warn"}" role="status" key=${cause.cause}>
    <h2>${cause.summary}</h2>
    <p>${cause.effect}</p>
    <p><b>${cause.remedy}</b></p>
    ${
      symptoms.length > 0 &&
      html`<details>
      <summary class="note">${count(symptoms.length, "symptom")}</summary>
      ${symptoms.slice(0, SHOWN).map(alertNotice)}
      ${symptoms.length > SHOWN && html`<p class="note">and ${number(symptoms.length - SHOWN)} more</p>`}
    </details>`
    }
  </section>`;
}

function Problems() {
  const dead = useResource("queues?dead=true&sort=-dead&limit=5", 10_000).data?.items ?? [];
  const { data, error, stale } = useResource(`alerts?sort=severity&limit=${SORTED}`);
  const { data: diagnosis, error: noDiagnosis } = useResource("diagnosis");
  const { data: health, error: noHealth } = useResource("health");
  if (error || noHealth || stale) return html`<h1>State unknown</h1>`;
  if (!data || !health || !(diagnosis || noDiagnosis)) return html`<h1 aria-busy="true">Loading…</h1>`;
  const causes = diagnosis?.causes ?? [];
  const causeOf = (alert) => causes.find((cause) => explains(cause, alert));
  const alerts = data.items.filter((alert) => !causeOf(alert));
  const loose = data.total - (data.items.length - alerts.length);
  // A reason with a start repeats an alert, and missing nodes account for the others.
  const settled = health.status === "HEALTHY" || causes.some(({ cause }) => cause === "NO_MAJORITY" || cause === "NODE_MISSING");
  const reasons = settled ? [] : health.reasons.filter((reason) => !data.total || !SINCE.test(reason));
  // The alert for new dead letters ends after five minutes, but they still need somebody.
  const unattended = dead.filter(({ queue }) => !data.items.some(({ alert, subject }) => alert === "dead_letters" && subject === queue));
  const total = loose + reasons.length + unattended.length;
  const notices = [
    ...alerts.slice(0, SHOWN).map(alertNotice),
    ...reasons.map((reason) => html`<${Notice} level=${tone(health.status)}><a href=${href("cluster")}>${reason}</a><//>`),
    ...unattended.map(
      (row) =>
        html`<${Notice} level="warn"><a href=${href("queues", row.queue)}>Queue '${row.queue}' has ${count(row.dead, "dead letter")}</a><//>`,
    ),
  ];
  const symptomsOf = (cause) => data.items.filter((alert) => causeOf(alert) === cause);
  return html`<h1>${total + causes.length ? count(total + causes.length, "problem") : "All healthy"}</h1>
    ${causes.map((cause) => causeNotice(cause, symptomsOf(cause)))}
    ${notices.slice(0, UNFOLDED)}
    ${
      total > UNFOLDED &&
      html`<details>
      <summary class="note">${number(total - UNFOLDED)} more</summary>
      ${notices.slice(UNFOLDED)}
      ${loose > SHOWN && html`<p class="note">and ${number(loose - SHOWN)} more</p>`}
    </details>`
    }`;
}

const title = (name) => html`<a href=${href(name.toLowerCase())}>${name}</a>`;

const systems = ({ totals, rates, curves }) => html`<div class="cards">
  <${Card} title=${title("Topics")} value=${number(rates.published)} unit="/s published" curve=${{ curves, figure: "published", unit: "/s" }}>
    ${number(rates.delivered)}/s delivered · ${count(totals.subscriptions, "subscription")}
  <//>
  <${Card} title=${title("Queues")} value=${number(rates.acknowledged)} unit="/s acknowledged" curve=${{ curves, figure: "acknowledged", unit: "/s" }}>
    ${number(totals.ready)} ready · ${number(totals.dead)} dead · oldest ${duration(totals.oldestMs)}
  <//>
  <${Card} title=${title("Calls")} value=${number(rates.calls)} unit="/s" curve=${{ curves, figure: "calls", unit: "/s" }}>
    p99 ${duration(totals.callP99Ms)} · ${number(rates.failedCalls)}/s failed
  <//>
  <${Card} title=${title("Cache")} value=${percent(rates.hits / (rates.hits + rates.misses))} unit="hits" curve=${{ curves, figure: "hits", unit: "/s" }}>
    ${bytes(totals.cacheBytes)} in ${count(totals.regions, "region")}
  <//>
</div>`;

export const Overview = () => html`<${Problems} /><${Resource} from="overview">${systems}<//><${Nodes} />`;
