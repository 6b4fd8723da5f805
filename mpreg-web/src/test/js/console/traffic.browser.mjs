// The rates of topics and clients.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { MARKUP, origin, page, photograph, see, visit } from "./browser.mjs";

const rowOf = (list, text) => page.getByRole("region", { name: list, exact: true }).getByRole("row").filter({ hasText: text });

/* A rate covers only the last seconds, so the publications go on until the test ends. */
async function flood(context) {
  async function publish() {
    const response = await page.request.post(`${origin}/mpreg/api/v1/topics/flood.rest/messages`, { data: { payload: 1 } });
    assert.ok(response.ok(), await response.text());
  }
  await publish();
  let ended = false;
  const publishing = (async () => {
    for (; !ended; await setTimeout(100)) await publish();
  })();
  context.after(() => {
    ended = true;
    return publishing;
  });
}

test("Topics lists a busy topic with its rate and its publisher", async (context) => {
  await flood(context);
  await visit("topics?topics.filter=flood");
  const topic = rowOf("Busiest topics", "flood.rest");
  await see(/^ann, http /, topic);
  assert.ok(Number(await topic.getByRole("cell").nth(1).textContent()) > 0);
  await topic.getByRole("link").click();
  await page.waitForURL(/topics\/flood\.rest/);
});

test("Clients shows the traffic by connection, application and user", async (context) => {
  await flood(context);
  await visit("clients?clients.filter=http");
  await see(/^http /, rowOf("Traffic", "ann"));
  await photograph("traffic");

  await page.getByLabel("Group the traffic").selectOption("By user");
  await page.getByRole("columnheader", { name: "New/s" }).waitFor();
  assert.ok(Number(await rowOf("Traffic", "ann").getByRole("cell").nth(7).textContent()) > 0, "publications");
  assert.match(await page.getByRole("link", { name: "Limit or block a user" }).getAttribute("href"), /access$/);

  await page.getByLabel("Group the traffic").selectOption("By application");
  await see("(none)", rowOf("Traffic", "(none)"));
});

test("an application in the server is listed, and its name stays text", async () => {
  const items = [{ transport: "server", application: MARKUP, user: "", address: "", session: "", node: "web1", messagesInPerSecond: 12 }];
  await page.route("**/traffic/clients?*", (route) => route.fulfill({ json: { items, total: 1, unanswered: [] } }));
  await visit("clients?by=clients");
  await see(`${MARKUP}, server`);
  await page.unroute("**/traffic/clients?*");
});
