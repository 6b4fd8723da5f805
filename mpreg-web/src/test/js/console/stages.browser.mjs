// An operator follows workflows in stages and their children, and gets only the decisions that the node takes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dialog, gone, MARKUP, page, photograph, press, row, see, visit } from "./browser.mjs";

/* Provides the planning steps, and starts the workflows. Only the address of the page changes later, so the connection lasts. */
async function start(markup) {
  const { connect, inOrder, ticket } = await import("/mpreg/mpreg.js");
  const app = await connect(undefined, { ticket, client: "planner", compatibility: "0.5" });
  const DAY = 86_400_000;
  const step = (name, more) => ({ name, function: "mpreg.echo", args: [1], ...more });
  const undoable = (name) => step(name, { compensate: { function: "mpreg.echo", args: [0] } });
  const sleep = (name) => ({ name, function: "mpreg.workflow.value", delayMs: DAY });
  const plan = (name, how, method, ...args) => ({ name, function: method, args, resources: [`mpreg.plans.${how}`] });
  const child = (name, requestId, commands) => ({
    name,
    function: "mpreg.workflow.child",
    args: [requestId, { $lit: { requestId, kind: "parcel", undoOnPurpose: true, commands } }],
    compensate: { function: "mpreg.workflow.undo-child", args: [requestId] },
  });
  const planners = {
    "plans.renew": (stage) =>
      inOrder(
        undoable(`s${stage}-charge`),
        step(`s${stage}-extend`),
        stage < 14 ? [] : sleep(`s${stage}-sleep`),
        plan(`s${stage}-renew`, "repeat", "plans.renew", stage + 1),
      ),
    "orders.pick": () => [
      child("s2-parcel", "parcel-1", [undoable("pack")]),
      child("s2-parcel-2", `parcel-${markup}`, inOrder(undoable("pack"), sleep("sleep"))),
      child("s2-parcel-3", "parcel-3", [step("mail")]),
      { ...child("s2-parcel-4", "parcel-4", [step("mail")]), follows: ["s2-parcel-2"] },
      plan("s2-bill", "then", "orders.bill"),
    ],
    "claims.assess": () => [undoable("s2-reserve"), { ...plan("s2-settle", "then", "claims.settle"), retry: { attempts: 1 } }],
    "claims.settle": () => {
      throw new Error("the ledger is closed");
    },
    "orders.bill": () => [],
    "polls.again": (stage) => [plan(`s${stage}-again`, "repeat", "polls.again", stage + 1)],
    "imports.split": () =>
      Array.from({ length: 990 }, (_, at) =>
        at % 30 === 0
          ? child(`s2-file-${at}`, `file-${at}`, [at < 900 ? step("read") : sleep("sleep")])
          : step(`s2-row-${at}`, { follows: ["s2-file-900"] }),
      ),
  };
  for (const [name, planner] of Object.entries(planners)) await app.register(name, ({ args }) => ({ commands: planner(...args) }));
  for (const [requestId, kind, first, last] of [
    ["plan-7", "subscription", step("welcome"), plan("renew", "repeat", "plans.renew", 2)],
    ["order-88", "order", undoable("reserve"), plan("pick", "then", "orders.pick")],
    ["claim-5", "claim", undoable("register"), plan("assess", "then", "claims.assess")],
    ["poll-1", "poll", step("open"), plan("again", "repeat", "polls.again", 2)],
    ["batch-1", "batch", step("fetch"), plan("split", "then", "imports.split")],
  ]) {
    await app.submit([first, last], { requestId, kind });
  }
}

/** The time for a thousand steps. */
const SLOW = { timeout: 120_000 };
const section = (name) => page.getByRole("region", { name, exact: true });
const step = (name) =>
  section("Steps")
    .getByRole("row")
    .filter({ has: page.getByRole("button", { name, exact: true }) });
const offers = (within) => within.getByRole("button", { name: /…$/ }).allTextContents();

test("a loop shows its stage, its round and its trail, and that a finished round is not undone", async () => {
  await visit("workflows");
  await page.evaluate(start, MARKUP);
  await visit("workflows/plan-7");
  await see("Now in stage 14, round 14. The steps of this round are final.");
  assert.deepEqual(
    await page.locator(".trail b").allTextContents(),
    Array.from({ length: 11 }, (_, at) => `Stage ${at + 4}`),
  );
  await see("3 earlier");
  await see(/^sleep$/, step("s14-sleep"));
  await photograph("stages-loop");
  await press("Cancel the workflow…");
  await see("The steps that have succeeded are not undone. Earlier rounds stay done.", dialog);
  await press("Cancel", dialog);

  await press("Skip…", step("s14-sleep"));
  await dialog.getByLabel("to confirm").fill("s14-sleep");
  await press("Skip", dialog);
  await see("Now in stage 15, round 15");
});

test("a parent links to its children, and a done child is undone only through its parent", async () => {
  await visit("workflows/order-88");
  const child = (id) => section("Children").getByRole("row").filter({ hasText: id });
  await see("done · can be undone", child("parcel-1"));
  await see("waiting", child(MARKUP));
  await see("succeeded", child("parcel-3"));
  await see("not started", child("parcel-4"));
  assert.deepEqual(await section("Steps").locator("tbody th").allTextContents(), ["Stage 1", "Stage 2"]);
  await photograph("stages-parent");

  await page.getByRole("link", { name: "parcel-1" }).click();
  await see("Its steps are done.");
  await see("wait for the parent", step("await-parent"));
  assert.deepEqual(
    (await offers(page)).filter((offer) => offer !== "Skip…"),
    [],
  );
  await photograph("stages-child");

  await page.getByRole("link", { name: "order-88" }).first().click();
  await see("Now in stage 2");
  await press("Cancel the workflow…");
  await see("Its children are cancelled and undone too.", dialog);
  await press("Cancel the workflow", dialog);
  await see("Ended in stage 2");
  await see("cancelled", child("parcel-1"));
  await see("cancelled", child(MARKUP));
  await see("not started", child("parcel-4"));
  await photograph("stages-cancelled");
});

test("a planning step takes no skip, and no verdict but that it is not done", async () => {
  await visit("workflows/claim-5");
  await see(/Stuck at s2-settle/);
  assert.deepEqual(await offers(step("s2-settle")), ["Verdict…", "Edit…"]);
  await photograph("stages-stuck");
  await press("Verdict…");
  assert.deepEqual(await dialog.getByRole("option").allTextContents(), ["Choose…", "Not done: it has had no effect"]);
  await dialog.getByRole("combobox").selectOption("NOT_DONE");
  await dialog.getByLabel("to confirm").fill("s2-settle");
  await press("Verdict", dialog);
  await see("Ended in stage 2");
  assert.equal(await page.locator(".graph text", { hasText: /^undone$/ }).count(), 2);
});

test("a stage of a thousand steps is paged, with its open children first", async () => {
  await visit("workflows/batch-1");
  await page.getByText("30 of 33 done").waitFor(SLOW);
  assert.deepEqual((await section("Children").getByRole("link").allTextContents()).slice(0, 4), [
    "file-900",
    "file-930",
    "file-960",
    "file-0",
  ]);
  await see("succeeded", row("file-0"));
  await photograph("stages-large");
  await press("Next", section("Children"));
  await see("page 2 · 33 in all");
  await page.getByLabel("Filter steps").fill("row-777");
  await see("Stage 2", section("Steps"));
  await gone(step("s2-file-900"));
});

test("a held loop offers a retry and a cancellation", async () => {
  await visit("workflows/poll-1");
  await page.getByText("stages in a row without a wait").first().waitFor(SLOW);
  assert.deepEqual(await offers(page), ["Retry now…", "Cancel the workflow…"]);
  await photograph("stages-held");
  await press("Cancel the workflow…");
  await press("Cancel the workflow", dialog);
  await see("Ended in stage");
});
