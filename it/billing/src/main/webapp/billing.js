// Sends invoices, and shows the journal of the server.
const API = "api/invoices";
const REFRESH_MS = 500;
const STEPS = { SENT: "sent", PAID: "paid", REVIEWED: "reviewed", ROLLED_BACK: "rolled back" };
const SILENT = "The server does not answer.";

const form = document.querySelector("form");
const problem = document.getElementById("problem");

function element(name, className, ...children) {
  const node = Object.assign(document.createElement(name), { className });
  node.append(...children);
  return node;
}

function row({ time, step, invoice, delivery }) {
  return element(
    "tr",
    "",
    element("td", "", new Date(time).toLocaleTimeString("en-GB")),
    element("td", "", element("span", `badge ${step}`, STEPS[step])),
    element("td", "", invoice.customer),
    element("td", "amount", (invoice.cents / 100).toLocaleString("en", { style: "currency", currency: "EUR" })),
    element("td", "amount", delivery || ""),
  );
}

async function refresh() {
  try {
    const { totals, latest } = await (await fetch(API)).json();
    for (const step of Object.keys(STEPS)) document.getElementById(step).textContent = totals[step] ?? 0;
    document.querySelector("tbody").replaceChildren(...latest.map(row));
    if (problem.textContent === SILENT) problem.textContent = "";
  } catch {
    problem.textContent = SILENT;
  }
  setTimeout(refresh, REFRESH_MS);
}

form.addEventListener("submit", async (event) => {
  event.preventDefault();
  const body = new URLSearchParams({
    customer: form.customer.value,
    cents: Math.round(form.total.value * 100),
    card: event.submitter.value,
  });
  try {
    const answer = await fetch(API, { method: "POST", body });
    const reason = answer.status === 400 ? await answer.text() : `status ${answer.status}`;
    problem.textContent = answer.ok ? "" : `Not sent: ${reason}.`;
  } catch {
    problem.textContent = SILENT;
  }
});

refresh();
