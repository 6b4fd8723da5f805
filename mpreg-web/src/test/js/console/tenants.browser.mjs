// Workflows and dead letters are found by a carried value.
import { test } from "node:test";
import { dialog, gone, MARKUP, page, photograph, press, row, see, visit } from "./browser.mjs";

async function work(markup) {
  const { carrying, connect, ticket } = await import("/mpreg/mpreg.js");
  const client = await connect(undefined, { ticket, client: "tenants" });
  await client.createQueue("tenants.mail");
  for (const [order, tenant] of [markup, "globex", markup].entries()) {
    const commands = [{ name: "ship", function: "mpreg.echo", args: [order], delayMs: 600_000 }];
    await carrying({ tenant, order }, () => client.submit(commands, { requestId: `tenant-order-${order}`, kind: "shipment" }));
    await carrying({ tenant, order }, () => client.send("tenants.mail", order, { orderingKey: `mail-${order}` }));
  }
  let dead = 0;
  const consumer = await new Promise((done) => {
    const opened = client.consume("tenants.mail", async (delivery) => {
      await delivery.nack({ action: "DEAD_LETTER", reason: "no address" });
      if (++dead === 3) done(opened);
    });
  });
  await consumer.close();
  globalThis.tenants = client;
}

async function filter(text) {
  await page.getByLabel("With").fill(text);
  await page.getByLabel("With").press("Enter");
}

test("a value selects workflows and dead letters, and stays text", async () => {
  await page.evaluate(work, MARKUP);
  await visit("workflows/tenant-order-0");
  await see(`tenant=${MARKUP}`);
  await photograph("carried-workflow");
  await page.getByRole("link", { name: "tenant=" }).click();
  await see("tenant-order-2");
  await gone(row("tenant-order-1"));
  await photograph("carried-workflows");
  await filter("globex");
  await see("Not applied");

  await visit("queues/tenants.mail");
  await filter("tenant=globex");
  await see("mail-1");
  await gone(row("mail-0"));
  await photograph("carried-dead-letters");
  await press("Discard…", page.locator("p.bar").filter({ has: page.getByLabel("With") }));
  await see("all dead letters with tenant=globex", dialog);
  await dialog.getByRole("textbox").fill("tenants.mail");
  await press("Discard", dialog);
  await see("1 of 1: done");
  await press("Close", dialog);

  await page.evaluate(async () => {
    for (const order of [0, 1, 2]) await globalThis.tenants.request("rpc.cancel", { requestId: `tenant-order-${order}` });
    await globalThis.tenants.request("queue.delete", { queue: "tenants.mail" });
    await globalThis.tenants.close();
  });
});
