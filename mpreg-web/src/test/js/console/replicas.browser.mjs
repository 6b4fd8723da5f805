// Creating, binding and replicating a queue, and the Cluster page.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dialog, gone, MARKUP, page, photograph, press, row, see, visit } from "./browser.mjs";

test("a queue is created, configured, bound and unbound", async () => {
  await visit("queues");
  await press("Create…");
  await dialog.getByLabel("Name").fill("eu/made");
  await press("Create", dialog);
  await press("Configure…");
  assert.equal(await dialog.getByLabel("durability").count(), 0);
  await dialog.getByLabel("ttlMs").fill("86123");
  await dialog.locator("select[name=dedupe]").selectOption("FINGERPRINT");
  await press("Configure", dialog);
  await see("86123");
  await see("FINGERPRINT");
  await press("Bind…");
  await dialog.getByLabel("Pattern").fill("made.#");
  await press("Bind", dialog);
  await see("bound to made.#");
  await press("Unbind…");
  await press("Unbind", dialog);
  await gone(page.getByText("bound to made.#"));
  await press("Replicas…");
  await dialog.getByRole("combobox").selectOption("3");
  await press("Replicas", dialog);
  await see("in no cluster", dialog);
  await press("Cancel");
  await press("Delete…");
  await dialog.getByRole("textbox").fill("eu/made");
  await press("Delete", dialog);
  await gone(dialog);
});

test("a dialog stays open until its page is left", async () => {
  await visit("schedules");
  await page.evaluate(async () => {
    location.hash = "#/queues";
    // The click comes before the browser has painted the new page.
    await new Promise((rendered) => new MutationObserver(rendered).observe(document.querySelector("main"), { childList: true }));
    [...document.querySelectorAll("main button")].find((button) => button.textContent === "Create…").click();
  });
  await page.getByRole("row").first().waitFor();
  assert.equal(await dialog.count(), 1);
  await visit("schedules");
  await gone(dialog);
});

test("a node shows its heap, and the only node cannot drain", async () => {
  await visit("cluster/web1");
  await see("Garbage collections");
  await visit("cluster");
  await see("leader", page.getByRole("region", { name: "Registry" }));
  await press("Drain…");
  await press("Drain", dialog);
  await see("no other node could take its work", dialog);
  await press("Cancel");
});

test("a cluster shows its groups, and its nodes are drained, replaced and forgotten", async (t) => {
  const up = {
    cluster: "shop",
    state: "ALIVE",
    status: "HEALTHY",
    standing: "CURRENT",
    version: "1",
    connections: 2,
    memoryBytes: 1,
    memoryLimitBytes: 2,
  };
  const pageOf = (items) => ({ items, total: items.length, unanswered: [] });
  const answers = {
    "GET nodes": pageOf([
      { ...up, node: "n1" },
      { ...up, node: "n2", draining: true },
      { cluster: "shop", node: "n3", state: "SILENT", standing: "AWAY" },
    ]),
    "GET replicas": pageOf([
      { group: "3-1-x", size: 3, leader: "n1", nodes: ["n1", "n2", "n3"], behind: ["n3"], movingTo: [], queues: [MARKUP] },
    ]),
    "POST nodes/n1/drain": {},
    "GET nodes/n1/drain": { node: "n1", draining: true, safe: false, waitsFor: ["it still leads the registry"], stays: [] },
    "DELETE nodes/n2/drain": {},
    "DELETE nodes/n3": { emptied: ["lost-queue"], replaced: [], incomplete: [] },
    "POST replicas/replace": { moving: 2 },
    "POST replicas/rebalance": { moving: 3 },
  };
  const asked = [];
  const routes = /api\/v1\/(nodes|replicas)/;
  await page.route(routes, (route) => {
    const key = `${route.request().method()} ${new URL(route.request().url()).pathname.split("/v1/")[1]}`;
    asked.push(key);
    return route.fulfill({ json: answers[key] });
  });
  t.after(() => page.unroute(routes));
  const node = (name) => page.getByRole("region", { name: "Nodes" }).getByRole("row").filter({ hasText: name });
  await visit("queues");
  await visit("cluster");
  await see(MARKUP, row("3-1-x"));
  await see("draining", node("n2"));
  await photograph("cluster-replicas");
  for (const [verb, within, outcome] of [
    ["Drain", node("n1"), "it still leads the registry"],
    ["Replace", node("n3"), "Moving: 2 groups"],
    ["Rebalance", page, "Moving: 3 groups"],
    ["Forget", node("n3"), "lost-queue"],
  ]) {
    await press(`${verb}…`, within);
    if (verb === "Forget") await dialog.getByRole("textbox").fill("n3");
    await press(verb, dialog);
    await see(outcome, dialog);
    await press("Close");
  }
  await press("Resume…", node("n2"));
  await press("Resume", dialog);
  await gone(dialog);
  assert.ok(asked.includes("DELETE nodes/n2/drain"));
});

test("a pair shows which node could take over, and why the other could not", async (t) => {
  const json = {
    leader: "n1",
    voters: ["n1", "n2", "(database)"],
    index: 7,
    nodes: ["n1", "n2"].map((node) => ({ node, state: "CURRENT", index: 7 })),
    takeover: [
      { node: "n1", possible: true, condition: "CASTING" },
      { node: "n2", possible: false, condition: "DATABASE_AWAY", reason: `node 'n2' cannot use the database: ${MARKUP}` },
    ],
  };
  const address = /api\/v1\/cluster\/registry/;
  await page.route(address, (route) => route.fulfill({ json }));
  t.after(() => page.unroute(address));
  await visit("queues");
  await visit("cluster");
  await see("has taken over", row("n1"));
  await see("No failover: node 'n2' cannot use the database");
  await see("The database has the third vote");
  await photograph("cluster-pair");
});
