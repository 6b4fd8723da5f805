// The pages and actions of the console on a node that runs a small shop.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  ADMINISTRATOR,
  dialog,
  gone,
  MARKUP,
  open,
  origin,
  page,
  photograph,
  press,
  row,
  see,
  viewerAuthorization,
  visit,
} from "./browser.mjs";

/* Runs in the page: a small shop with dead letters, a stream, a graph that keeps running, a cache, and nightly work. */
async function fillNode(markup) {
  const { connect, ticket } = await import("/mpreg/mpreg.js");
  const shop = await connect(undefined, { ticket, client: "shop", timeoutMs: 300_000 });
  for (const queue of ["invoices", "mail", "review"]) await shop.createQueue(queue);
  await shop.request("queue.bind", { queue: "invoices", patterns: ["orders.*.placed"] });
  await shop.subscribe(["orders.#"], ({ payload }) => shop.cache("orders").put(`order/${payload.order}`, payload, { tags: ["orders"] }));
  const consumer = await shop.consume("invoices", (delivery) =>
    delivery.nack({ action: "DEAD_LETTER", reason: delivery.payload.order < 3 ? "no VAT number" : markup }),
  );
  for (let order = 0; order < 5; order++) {
    await shop.publish("orders.eu.placed", { order, note: markup }, { guarantee: "AT_LEAST_ONCE", correlationId: `order-${order}` });
  }
  while ((await (await fetch("api/v1/queues/invoices")).json()).dead < 5) await shop.request("ping");
  await consumer.close();
  await shop.consume("review", () => {});
  await Promise.all(Array.from({ length: 12 }, (_, index) => shop.send("mail", index)));
  await shop.createQueue("ledger", { retainMs: 7 * 86_400_000, retainBytes: 2 ** 30 });
  for (const group of ["audit", undefined]) await (await shop.consume("ledger", () => {}, { group })).close();
  for (let entry = 0; entry < 12; entry++)
    await shop.send("ledger", { entry, note: markup }, { topic: `booked.${entry % 2 ? "eu" : "us"}` });
  await shop.putSchedule({ schedule: "nightly", cron: "0 3 1 1 *", zone: "Europe/Berlin", queue: "reports", payload: markup });
  await shop.putSchedule({ schedule: "eu/tick", everyMs: 90_000, topic: "clock.tick" });
  await shop.request("schedule.declare", { application: "shop", schedules: [{ schedule: "cleanup", cron: "@yearly", queue: "reports" }] });
  await shop.request("schedule.declare", { application: "shop", schedules: [] });
  await shop.counter("ids").add(Number.MAX_SAFE_INTEGER);
  globalThis.longValue = String(await shop.counter("ids").add(2));
  globalThis.importing = await shop.acquireLock("eu/import", { ttlMs: 15_000 });
  shop.withLock("eu/import", () => shop.counter("imports").add(), { waitMs: Infinity });
  await shop.register("prices.total", () => 119);
  await shop.register("stock.reserve", ({ progress }) => new Promise(() => progress(40, markup)));
  const commands = [
    { name: "total", function: "prices.total" },
    { name: "stock", function: "stock.reserve", timeoutMs: 300_000 },
    { name: "invoice", function: "prices.total", args: [{ $ref: "total" }, { $ref: "stock" }] },
  ];
  shop.call(commands, { requestId: "checkout-1", timeoutMs: 300_000 }).catch(() => {});
}
await page.evaluate(fillNode, MARKUP);

/* Runs in the page: a saga that waits for an event, and a graph of 1,000 commands that waits for a time. */
async function submitWorkflows() {
  const { connect, inOrder, ref, ticket } = await import("/mpreg/mpreg.js");
  const shop = await connect(undefined, { ticket, client: "shop" });
  const undo = { function: "mpreg.echo", args: ["undone"] };
  const saga = inOrder(
    { name: "reserve", function: "mpreg.echo", args: [1], compensate: undo },
    { name: "charge", function: "mpreg.echo", args: [ref.event("payments.17", { timeoutMs: 3_600_000 })], compensate: undo },
    { name: "ship", function: "mpreg.echo", args: [3], delayMs: 86_400_000 },
  );
  await shop.submit(saga, { requestId: "eu/order-17" });
  const parts = Array.from({ length: 999 }, (_, index) => ({ name: `part-${index}`, function: "mpreg.echo", args: [ref.to("start")] }));
  await shop.submit([{ name: "start", function: "mpreg.echo", args: [0], delayMs: 86_400_000 }, ...parts], { requestId: "import" });
  shop.close();
}
await page.evaluate(submitWorkflows);

for (const [name, address, expected] of [
  ["queues", "queues", "invoices"],
  ["queue", "queues/invoices", MARKUP],
  ["stream", "queues/ledger", "offsets 0 to 11"],
  ["topics", "topics/orders.eu.placed", /orders\.\*\.placed.*only with a guarantee/],
  ["calls", "calls", "checkout-1"],
  ["call", "calls/checkout-1", "running · 40 %"],
  ["workflows", "workflows", "eu/order-17"],
  ["workflow", "workflows/eu%2Forder-17", "waits for payments.17"],
  ["large-workflow", "workflows/import", /7 of 1\s000 commands/],
  ["cache", "cache", "orders"],
  ["region", "cache/orders", /reads a second.*Without a majority/s],
  ["entry", "cache/orders?key=order%2F1", "cached on web1"],
  ["schedules", "schedules", "no longer declared"],
  ["schedule", "schedules/nightly", "Europe/Berlin"],
  ["locks", "locks", "eu/import"],
  ["cluster", "cluster", "this one"],
  ["configuration", "cluster/web1?configuration.filter=mpreg.node", "mpreg.node.id"],
  ["clients", "clients", "shop"],
  ["events", "events?topic=orders.%23", "message.published"],
  ["timeline", "events/order-1", "queue.dead_lettered"],
  ["overview", "overview", "/s published"],
]) {
  test(`the page ${name} fits a phone in the dark and a desktop in the light`, async () => {
    await visit(address);
    await see(expected);
    await gone(page.locator("[aria-busy=true]"));
    assert.deepEqual(await page.getByText(/MPREG-\d|undefined|NaN|\[object/).allTextContents(), []);
    await photograph(name);
  });
}

test("the keyboard reaches pages and the search, and the filter is in the address", async () => {
  await page.keyboard.type("gq");
  await see("invoices", row("invoices"));
  await page.getByLabel("Filter queues").fill("mai");
  await gone(row("invoices"));
  assert.match(page.url(), /filter=mai$/);
  await page.getByLabel("Filter queues").blur();
  await page.keyboard.type("/stock\n");
  await see("stock.reserve");
});

test("browsers keep no script beyond an upgrade", async () => {
  for (const file of ["console/main.js", "mpreg.js"]) {
    assert.equal(await page.evaluate(async (url) => (await fetch(url)).headers.get("Cache-Control"), file), "no-store");
  }
});

test("a viewer sees figures and no actions", async () => {
  const viewer = await open({ extraHTTPHeaders: { Authorization: viewerAuthorization } }, "queues/invoices");
  await see("5 dead letters", viewer);
  await gone(viewer.locator("[aria-busy=true]"));
  assert.equal(await viewer.getByRole("button", { name: "…" }).count(), 0);
  await viewer.goto(`${origin}/mpreg/#/locks`);
  await see("eu/import", viewer);
  assert.equal(await viewer.getByRole("button", { name: "…" }).count(), 0);
  await viewer.goto(`${origin}/mpreg/#/workflows/eu%2Forder-17`);
  await see("waits for payments.17", viewer);
  assert.equal(await viewer.getByRole("button", { name: "…" }).count(), 0);
  await viewer.close();
});

test("dead letters are read, mended, redriven and moved by cause", async () => {
  await visit("queues/invoices");
  await press("Show", row("no VAT number"));
  await press("Payload");
  await see(MARKUP, dialog);
  await press("Hex");
  await see("7b 22 6f", dialog);
  await press("Close");
  await page.getByLabel("Filter dead-letters").waitFor();
  await press("Edit…", page.getByRole("region", { name: "Dead letters: " }));
  await dialog.getByLabel("Payload").fill('{"vat":"FR-12"}');
  await press("Edit", dialog);
  await press("Redrive…", row("no VAT number"));
  await see("Returns 3 dead letters of invoices");
  await press("Redrive");
  await see("3 of 3: done");
  await press("Close");
  await gone(row("no VAT number"));
  await see("3 ready");
  const mended = await page.evaluate(() => fetch("api/v1/queues/invoices/messages?state=ready&filter=FR-12").then((reply) => reply.json()));
  assert.equal(mended.items.length, 1);
  await press("Move…", row(MARKUP));
  await page.getByLabel("Target queue").fill("review");
  await see("Moves 2 dead letters of invoices to review");
  await page.getByLabel("Messages per second").fill("1");
  await press("Move");
  await see("2 of 2: done");
  await press("Close");
});

test("a queue is paged, configured, and purged only with its name", async () => {
  await visit("queues/mail");
  await press("Next");
  await see("page 2");
  await press("Configure…");
  await page.getByLabel("maxDepth").fill("4321");
  await page.getByLabel("ratePerSecond").fill("765.5");
  await press("Configure");
  await see("4321");
  await see("765.5");
  await press("Purge…");
  await press("Purge");
  await see("Type mail to confirm.", dialog.getByRole("status"));
  await see("12 ready");
  await dialog.getByRole("textbox").fill("mail");
  await press("Purge");
  await see("0 ready");
});

test("a stream is read from an offset or a time, and by pattern", async () => {
  const messages = page.getByRole("region", { name: "Messages" });
  async function read(from, pattern = "") {
    await messages.getByLabel("From").fill(from);
    await messages.getByLabel("Topic pattern").fill(pattern);
    await press("Show", messages);
  }
  const startsAt = (offset) => messages.locator("tbody tr:first-child td:first-child", { hasText: new RegExp(`^${offset}$`) }).waitFor();
  await visit("queues");
  await see("stream of", row("ledger"));
  await visit("queues/ledger");
  await see("keeps 7 d, at most 1 GiB");
  await press("Next", messages);
  await startsAt(10);
  await read("4", "*.eu");
  await startsAt(5);
  await press("Payload", messages);
  await see('"entry": 5', dialog);
  await press("Close");
  await read("2020-01-31 14:00");
  await startsAt(0);
  await read("99");
  await see("outside the retained messages");
  await read("2026-02-31");
  await see("is no position");
});

test("a group is moved, and deleted only with its name", async () => {
  await visit("queues/ledger");
  await press("Move…", row("audit"));
  await dialog.getByLabel("New position").fill("99");
  await press("Move");
  await see("outside the retained messages. The group goes on at offset 12.");
  await press("Close");
  await press("Move…", row("default"));
  await dialog.getByLabel("New position").fill("9");
  await press("Move");
  await press("Close");
  await see("3 largest lag");
  await press("Delete…", row("audit"));
  await press("Delete");
  await see("Type audit to confirm.", dialog.getByRole("status"));
  await dialog.getByRole("textbox").fill("audit");
  await press("Delete");
  await gone(row("audit"));
  await press("Configure…");
  await page.getByLabel("retainMs").fill("3600000");
  await press("Configure");
  await see("keeps 1 h");
});

test("a schedule is created, run, paused, and removed only with its name", async () => {
  await visit("schedules");
  await page.getByLabel("only no longer declared").check();
  await gone(row("nightly"));
  await see("cleanup");
  await press("Create…");
  await dialog.getByLabel("Name").fill("eu/report");
  await dialog.getByLabel("Queue or topic").fill("eu-reports");
  await dialog.getByLabel("Payload").fill(JSON.stringify(MARKUP));
  await dialog.getByLabel("Cron, or an interval").fill(MARKUP);
  await press("Create");
  await see("MPREG-1400", dialog);
  await dialog.getByLabel("Cron, or an interval").fill("12h");
  await press("Create");
  await dialog.getByRole("link", { name: "eu/report" }).click();
  await see("12 h");
  await press("Show payload");
  await see(MARKUP);
  await press("Run now…");
  await press("Run now");
  await see("Ran eu/report");
  await press("Close");
  await press("Pause…");
  await press("Pause");
  await press("Resume…");
  await press("Resume");
  await press("Remove…");
  await press("Remove");
  await see("Type eu/report to confirm.", dialog.getByRole("status"));
  await dialog.getByRole("textbox").fill("eu/report");
  await press("Remove");
  await see("nightly");
  assert.equal(await row("eu/report").count(), 0);
  await visit("queues/eu-reports");
  await see("1 ready");
});

test("a revoked lock is lost and passes to its waiter, and a counter keeps its digits", async () => {
  await visit("locks");
  await see("9007199254740993", row("ids"));
  assert.equal(await page.evaluate("longValue"), "9007199254740993");
  await press("Revoke…", row("eu/import"));
  await press("Revoke");
  await page.evaluate(async () => {
    const lock = globalThis.importing;
    if (lock.held) await new Promise((resolve) => lock.signal.addEventListener("abort", resolve));
    await lock.close();
  });
  await see("imports");
  await see("No lock is held");
});

test("a workflow is found by its id, goes on without a skipped step, and is undone when it is cancelled", async () => {
  await visit("overview");
  await page.keyboard.type("gw");
  await see("import");
  await page.keyboard.type("/eu/order-17\n");
  await page.getByRole("link", { name: "eu/order-17" }).click();
  await press("Skip…", row("payments.17"));
  await see("counts as succeeded with the value null", dialog);
  await dialog.getByRole("textbox").fill("charge");
  await press("Skip");
  await see("waiting", row("ship"));
  await press("Cancel the workflow…");
  await press("Cancel the workflow");
  await see(/^undone$/);
  // Following the link would end the connections of this page.
  const result = await page.getByRole("link", { name: "Result as JSON" }).evaluate(async ({ href }) => (await fetch(href)).json());
  assert.equal(result.state, "CANCELLED");
});

test("a compensation that keeps failing is listed as stuck, retried, and given up", async () => {
  await visit("workflows");
  await page.evaluate(async (markup) => {
    const { connect, inOrder, MpregRefusal, ticket } = await import("/mpreg/mpreg.js");
    const bank = await connect(undefined, { ticket, client: "bank" });
    await bank.register("cards.refund", () => Promise.reject(new Error(markup)));
    await bank.register("parcels.ship", () => Promise.reject(new MpregRefusal("NoAddress", markup)));
    const saga = inOrder(
      { name: "reserve", function: "mpreg.echo", args: [1], compensate: { function: "mpreg.echo", args: [1] } },
      { name: "charge", function: "mpreg.echo", args: [2], compensate: { function: "cards.refund" } },
      { name: "ship", function: "parcels.ship" },
    );
    const workflow = bank.workflow(await bank.submit(saga, { requestId: "order-18" }));
    while (!(await workflow.status()).stuck) await workflow.retry();
  }, MARKUP);
  await press("stuck 1");
  await gone(row("import"));
  await page.getByRole("link", { name: "order-18" }).click();
  await see("Stuck at undoing charge");
  await see(MARKUP, row("cards.refund"));
  await photograph("stuck-workflow");
  await press("Retry now…");
  await see("next try of cards.refund", dialog);
  await press("Retry now");
  await press("Skip…", row("cards.refund"));
  await see("Gives up undoing charge", dialog);
  await dialog.getByRole("textbox").fill("charge");
  await press("Skip");
  await see(/^undone$/);
  await see("failed", page.locator(".bar"));
});

test("the drawing of a large workflow moves to the chosen step", async () => {
  await visit("workflows/import");
  await press("Next");
  await see("page 2");
  await page.getByLabel("Filter steps").fill("part-777");
  await row("part-777").getByRole("button").press("Enter");
  await see("around part-777");
  await see(/^part-777$/, page.locator(".graph .selected"));
});

test("a published message appears live", async () => {
  await visit("topics/news.today?live=true");
  await see("connected · 0 messages");
  await press("Publish…");
  await dialog.getByLabel("Payload").fill(MARKUP);
  await press("Publish");
  await see("The payload is not JSON");
  await dialog.getByLabel("Format").selectOption("Text");
  await press("Publish");
  await see("to 1 receiver");
  await press("Close");
  await press("Payload");
  await see(MARKUP, dialog);
  await press("Close");
});

test("an entry is invalidated, a call cancelled, a consumer disconnected", async () => {
  await visit("cache/orders?key=order%2F1");
  await press("Invalidate…");
  await press("Invalidate");
  await see("Last invalidation");
  await visit("calls/checkout-1");
  await press("Cancel the call…");
  await press("Cancel the call");
  await see(/^cancelled$/);
  await visit("queues/review");
  await press("Disconnect…");
  await press("Disconnect");
  await see("2 ready");
});

test("payloads and figures keep their digits, and a text its blanks", async () => {
  await visit("topics/news.exact?live=true");
  await see("connected · 0 messages");
  await press("Publish…");
  const typed = '{"id":1234567890123456789, "price":10.50, "payload":["\\"},"]}';
  await dialog.getByLabel("Payload").fill(typed);
  await press("Publish");
  await see("to 1 receiver");
  await press("Close");
  await press("Payload");
  await press("Text");
  assert.equal(await dialog.locator("pre").textContent(), typed);
  await press("Close");
  await page.route("**/entries/long", (route) => route.fulfill({ body: '{"key":"long","version":9007199254740993}' }));
  await visit("cache/orders?key=long");
  await see("9007199254740993");
  await visit("queues/mail");
  await press("Send…");
  await dialog.getByLabel("Payload").fill("  text\n");
  await dialog.getByLabel("Format").selectOption("Text");
  await press("Send");
  await see("Sent as");
  await press("Close");
  await press("Payload");
  assert.equal(await dialog.locator("pre").textContent(), '"  text\\n"');
  await press("Close");
});

test("no name leads to another resource, and no cause is too long", async () => {
  const echoed = await page.evaluate(async () => {
    const { connect, ticket } = await import("/mpreg/mpreg.js");
    const client = await connect(undefined, { ticket });
    for (const queue of ["messages", ".", ".", "x/../.."]) await client.send(queue, 1);
    for (const key of ["..", " a\tb\n"]) await client.cache("odd").put(key, 1);
    await new Promise((resolve) =>
      client.consume("x/../..", (delivery) => resolve(delivery.nack({ action: "DEAD_LETTER", reason: "ж".repeat(8000) }))),
    );
    return client.invoke("mpreg.echo", { items: { $ref: "#/defs/line" } }).finally(() => client.close());
  });
  assert.deepEqual(echoed, { items: { $ref: "#/defs/line" } });
  await visit("queues/.");
  await see("2 ready");
  await press("Purge…");
  await dialog.getByRole("textbox").fill(".");
  await press("Purge");
  await see("0 ready");
  await visit("queues/messages");
  await see("1 ready");
  await visit("queues/x%2F..%2F..");
  await press("Show");
  await page.getByRole("button", { name: "Payload" }).waitFor();
  await visit("cache/odd?key=..");
  await see("cached on web1");
  await visit("cache/odd?key=%20a%09b%0A");
  await see("a b", page.locator("dl"));
  await press("Invalidate…");
  await press("Invalidate");
  await see("Last invalidation");
});

test("without an answer the last figures stay, in grey", async () => {
  const cut = await open(ADMINISTRATOR);
  await cut.clock.install();
  await cut.reload();
  await see("/s published", cut);
  await cut.route("**/api/**", (route) => route.abort());
  await cut.clock.fastForward(11_000);
  await see("State unknown", cut);
  await see("/s published", cut.locator(".stale"));
  await cut.close();
});
