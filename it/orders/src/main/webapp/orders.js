// Places orders over HTTP, and reloads the totals whenever the node publishes a change.
import { connect } from "/mpreg/mpreg.js";

const SHOWN_EVENTS = 12;
const REFRESH_DELAY_MS = 150;
const BURST = 50;
const SHOWN_CHECKOUTS = 5;
const FOLLOW_MS = 150;
const OPEN_STATES = ["WAITING", "RUNNING", "COMPENSATING"];
const CUSTOMERS = ["Ada", "Barbara", "Edsger", "Grace", "Jim", "Leslie"];
const ARTICLES = ["Espresso machine", "Desk lamp", "Office chair", "Keyboard", "Monitor"];

const $ = (id) => document.getElementById(id);
const pick = (list) => list[Math.floor(Math.random() * list.length)];
const euros = (cents) => (cents / 100).toLocaleString("en", { style: "currency", currency: "EUR" });
const dateTime = (time) => new Date(time).toLocaleString("en-GB");

let declined = 0;
let refreshTimer = null;

function element(name, className, ...children) {
  const node = Object.assign(document.createElement(name), { className });
  node.append(...children);
  return node;
}

const row = (...cells) => element("tr", "", ...cells);
const cell = (content) => element("td", "", content);
const amount = (cents) => element("td", "amount", euros(cents));
const badge = (kind, text = kind) => cell(element("span", `badge ${kind}`, text));

function orderRow({ placedAt, invoicedAt, customer, article, cents }) {
  const invoice = invoicedAt ? badge("invoiced", `after ${invoicedAt - placedAt} ms`) : badge("waiting");
  return row(cell(new Date(placedAt).toLocaleTimeString("en-GB")), cell(customer), cell(article), amount(cents), invoice);
}

const closingRow = ({ dueAt, orders, cents }) => row(cell(dateTime(dueAt)), element("td", "amount", orders), amount(cents));

function answer(text, failed = false) {
  $("answer").textContent = text;
  $("answer").classList.toggle("alarm", failed);
}

async function refresh() {
  refreshTimer = null;
  try {
    const summary = await (await fetch("api/summary")).json();
    const wrong = summary.duplicates + summary.orphans;
    $("orders").textContent = summary.orders;
    $("invoices").textContent = summary.invoices;
    $("wrong").textContent = wrong;
    $("wrong").classList.toggle("alarm", wrong > 0);
    $("latest").replaceChildren(...summary.latest.map(orderRow));
  } catch (error) {
    answer(`The totals are not available: ${error.message}`, true);
  }
}

async function refreshClosings() {
  try {
    const { next, latest } = await (await fetch("api/closings")).json();
    $("next").textContent = next ? dateTime(next) : "none";
    $("closings").replaceChildren(...latest.map(closingRow));
  } catch (error) {
    answer(`The closings are not available: ${error.message}`, true);
  }
}

async function closeNow() {
  try {
    const response = await fetch("api/closings", { method: "POST" });
    if (!response.ok) answer(`The closing failed with HTTP ${response.status}.`, true);
  } catch (error) {
    answer(`The desk does not answer: ${error.message}`, true);
  }
}

function refreshSoon() {
  refreshTimer ??= setTimeout(refresh, REFRESH_DELAY_MS);
}

// Returns the placed order, or nothing if it was not placed.
async function place(order, path = "api/orders", form = order) {
  try {
    const response = await fetch(path, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify(form),
    });
    refreshSoon();
    if (response.ok) {
      answer(`Committed: ${order.article} for ${order.customer}, ${euros(order.cents)}.`);
      return await response.json();
    } else if (response.status === 422) {
      $("declined").textContent = ++declined;
      answer(`${await response.text()} No order, no message, no invoice.`, true);
    } else {
      answer(`The order failed with HTTP ${response.status}.`, true);
    }
  } catch (error) {
    answer(`The desk does not answer: ${error.message}`, true);
  }
}

function stepCell({ call, compensation }) {
  const state = call.state.toLowerCase();
  const tries = call.failures > 1 ? ` ${call.failures} ×` : "";
  const content = [element("span", `badge ${state}`, state + tries)];
  if (compensation && !["PENDING", "SKIPPED"].includes(compensation.state)) {
    const undo = compensation.function.split(".").pop();
    content.push(" ", element("span", "badge compensated", `↩ ${undo} ${compensation.state.toLowerCase()}`));
  }
  if (call.error && state !== "succeeded") content.push(element("p", "note", call.error));
  return element("td", "", ...content);
}

// Shows the steps of an order's saga until it has ended, or newer ones have taken its place.
async function follow(order) {
  const line = row();
  $("checkouts").prepend(line);
  $("checkouts").children[SHOWN_CHECKOUTS]?.remove();
  for (let open = true; open && line.isConnected; ) {
    const response = await fetch(`api/checkouts/${order.id}`).catch(() => null);
    if (response?.ok) {
      const { info, steps } = await response.json();
      line.replaceChildren(cell(`${order.article} for ${order.customer}`), ...steps.map(stepCell), badge(info.state.toLowerCase()));
      open = OPEN_STATES.includes(info.state);
    }
    await new Promise((resolve) => setTimeout(resolve, FOLLOW_MS));
  }
}

function enteredOrder() {
  const { customer, article, total } = $("order").elements;
  return { customer: customer.value, article: article.value, cents: Math.round(total.value * 100) };
}

function showEvent({ topic, payload }) {
  $("events").prepend(row(badge(topic.split(".").pop()), cell(payload.customer ?? "all"), amount(payload.cents)));
  $("events").children[SHOWN_EVENTS]?.remove();
  if (topic === "order-desk.closed") refreshClosings();
  else refreshSoon();
}

function showState(state) {
  $("state").textContent = state;
  $("state").classList.toggle("connected", state === "connected");
  if (state === "connected") refreshSoon();
}

$("order").addEventListener("submit", (event) => {
  event.preventDefault();
  place(enteredOrder());
});

$("checkout").addEventListener("submit", async (event) => {
  event.preventDefault();
  const order = enteredOrder();
  const placed = await place(order, "api/checkouts", { order, ...event.submitter.dataset });
  if (placed) follow(placed);
});

$("closing").addEventListener("submit", (event) => {
  event.preventDefault();
  closeNow();
});

$("burst").addEventListener("click", async () => {
  $("burst").disabled = true;
  for (let i = 0; i < BURST; i++) {
    await place({ customer: pick(CUSTOMERS), article: pick(ARTICLES), cents: 100 * Math.ceil(Math.random() * 1250) });
  }
  $("burst").disabled = false;
});

refresh();
refreshClosings();
try {
  const mpreg = await connect();
  await mpreg.subscribe(["order-desk.#"], showEvent);
  mpreg.onState(showState);
  showState(mpreg.state);
} catch {
  showState("no live updates");
}
