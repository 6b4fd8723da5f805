// The monitors and the outbox that an application reports.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dialog, gone, MARKUP, page, photograph, press, row, see, visit } from "./browser.mjs";

const ID = "01JABCDEFGHJKMNPQRSTVWXYZ0";
const outbox = {
  origins: [{ origin: "here", waiting: 7, refused: 1, oldestMs: 4000 }],
  refusals: [{ id: ID, destination: "SEND mail", refusal: MARKUP }],
  retried: "",
};

const report = (fields) =>
  page.evaluate(async (more) => {
    const { connect, ticket } = await import("/mpreg/mpreg.js");
    const client = await connect(undefined, { ticket });
    return client.request("monitor.report", { application: "billing", instance: "1", ...more }).finally(() => client.close());
  }, fields);

test("a monitor shows its reading, and the retry of a refused row reaches the application", async (context) => {
  const reading = { status: "HEALTHY", message: "", values: {} };
  await visit("locks");
  context.after(() => Promise.all(["gateway", "outbox"].map((monitor) => report({ monitor }))));
  await report({ monitor: "gateway", reading: { status: "DEGRADED", message: MARKUP, values: { open: 0.25 } } });
  await report({ monitor: "outbox", reading, outbox });
  await visit("applications");
  await see("open 0.25", row("degraded"));
  await see(MARKUP, row("SEND mail"));
  await photograph("applications");
  await press("Retry…", row("SEND mail"));
  await press("Retry", dialog);
  await see("a retry is under way");
  assert.deepEqual((await report({ monitor: "outbox", reading, outbox })).retry.rows, [ID]);
});

test("an undecided transaction shows its messages before it is decided", async () => {
  await visit("locks");
  await page.evaluate(
    async ([transaction, note]) => {
      const { connect, ticket } = await import("/mpreg/mpreg.js");
      const client = await connect(undefined, { ticket });
      const operations = [{ operation: transaction, kind: "PUBLISH", target: "billing.due", headers: { note }, payload: "order-4711" }];
      await client.request("transaction.prepare", { transaction, operations }).finally(() => client.close());
    },
    [ID, MARKUP],
  );
  await visit("clients");
  await press("Messages", row(ID));
  await press("Payload", dialog);
  await see("order-4711", dialog);
  await see(MARKUP, dialog);
  await press("Close", dialog);
  await press("Roll back…", row(ID));
  await dialog.getByRole("textbox").fill("rollback");
  await press("Roll back", dialog);
  await gone(row(ID));
});

test("a receiver shows its class, method and state", async (context) => {
  const monitor = "mpreg.receivers";
  const receivers = [{ kind: "consumer", name: "shop.Labels.print(Order)", state: "PAUSED", reason: MARKUP, troubleMs: 1000 }];
  await visit("locks");
  context.after(() => report({ monitor }));
  await report({ monitor, reading: { status: "HEALTHY", message: "", values: {} }, receivers });
  await visit("applications");
  await page.getByPlaceholder("Part of a class").fill("Labels.print");
  await see("paused", row("Labels.print(Order)"));
  await see(MARKUP, row("Labels.print(Order)"));
});

test("old dead letters are a problem, and problems beyond three are folded away", async (context) => {
  const answer = (path, json) => page.route(`**/api/v1/${path}`, (route) => route.fulfill({ json }));
  await visit("locks");
  context.after(() => page.unrouteAll({ behavior: "ignoreErrors" }));
  await answer("health", { status: "HEALTHY", reasons: [] });
  await answer("alerts?*", { items: [], total: 0, unanswered: [] });
  await answer("queues?dead=*", { items: ["a", "b", "c", "d"].map((queue) => ({ queue, dead: 81 })), total: 4, unanswered: [] });
  await visit("overview");
  await see("4 problems");
  assert.equal(await page.getByText("has 81 dead letters").filter({ visible: true }).count(), 3);
  await page.getByText("1 more").click();
  await see("Queue 'd' has 81 dead letters");
});

test("a cause leads, its symptoms fold beneath it, and the picture has the database", async (context) => {
  const answer = (path, json) => page.route(`**/api/v1/${path}`, (route) => route.fulfill({ json }));
  const alert = (type, message) => ({ alert: type, subject: "a/shop", severity: "WARNING", node: "a", since: 0, message });
  const explains = [{ alert: "database_away", subject: "" }];
  await visit("locks");
  context.after(() => page.unrouteAll({ behavior: "ignoreErrors" }));
  await answer("health", { status: "HEALTHY", reasons: [] });
  await answer("queues?dead=*", { items: [], total: 0, unanswered: [] });
  await answer("alerts?*", { items: [alert("database_away", "Its symptom"), alert("storage", "Another alert")], total: 2, unanswered: [] });
  await answer("diagnosis", {
    causes: [{ cause: "DATABASE_AWAY", summary: "a has not reached the database.", effect: MARKUP, remedy: "Start it.", explains }],
    databases: [{ database: "db/shop", node: "a", application: "shop", product: "PostgreSQL", address: "db/shop", awayMs: 9000 }],
  });
  await visit("overview");
  await see("2 problems");
  await see(MARKUP);
  await see("Another alert");
  assert.equal(await page.getByText("Its symptom").filter({ visible: true }).count(), 0);
  await page.getByText("1 symptom").click();
  await see("Its symptom");
  await visit("cluster");
  await see("no answer to a");
});
