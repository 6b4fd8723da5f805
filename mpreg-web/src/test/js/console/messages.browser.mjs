// A queue that one failing message blocks is explained, searched and freed.
import { test } from "node:test";
import { dialog, gone, MARKUP, page, photograph, press, row, see, visit } from "./browser.mjs";

async function block(markup) {
  const { connect, ticket } = await import("/mpreg/mpreg.js");
  const client = await connect(undefined, { ticket, client: "books" });
  await client.createQueue("blocked", { maxRetries: 20, backoffMs: 60_000 });
  await client.createQueue("blocked.spare");
  for (const order of [4711, 4712]) await client.send("blocked", { order }, { orderingKey: markup });
  const { messageId } = await client.send("blocked", "reminder", { delayMs: 60_000 });
  if ((await client.removeMessages("blocked", [messageId]))[0] !== messageId) throw new Error("not removed");
  await new Promise((failed) => client.consume("blocked", (delivery) => failed(delivery.nack({ action: "REQUEUE", reason: markup }))));
  globalThis.books = client;
}

test("a blocked queue says why, and its messages are edited, moved, found and removed", async () => {
  await page.evaluate(block, MARKUP);
  await visit("queues/blocked");
  const why = page.getByRole("region", { name: "Why" });
  await see(`Ordering key '${MARKUP}' is held by message`, why);
  await see(MARKUP, row("delayed"));
  await photograph("blocked-queue");

  await press("Edit…", why);
  await dialog.getByLabel("Payload").fill('{"order":4711,"vat":"DE-77"}');
  await dialog.getByLabel("Headers").fill("mended=yes");
  await press("Edit", dialog);
  await gone(dialog);
  await press("Move all ready…");
  await dialog.getByLabel("Target queue").fill("blocked.spare");
  await press("Move all ready", dialog);
  await see("1 of 1: done");
  await press("Close", dialog);

  await visit("find/DE-77");
  await press("Search the messages of all queues");
  await press("Payload", row("blocked"));
  await see("mended", dialog);
  await press("Close", dialog);

  await visit("queues/blocked");
  await press("Remove…", row("delayed"));
  await dialog.getByRole("textbox").fill("blocked");
  await press("Remove", dialog);
  await see("Nothing waits", why);
  await page.evaluate(async () => {
    for (const queue of ["blocked", "blocked.spare"]) await globalThis.books.request("queue.delete", { queue });
    await globalThis.books.close();
  });
});

async function fail(markup) {
  const { connect, ticket } = await import("/mpreg/mpreg.js");
  const client = await connect(undefined, { ticket, client: "books" });
  await client.createQueue("failing", { maxRetries: 1, backoffMs: 3_600_000 });
  await client.send("failing", "order-8150");
  const refusal = { reason: "no VAT", exception: { type: "shop.NoVat", stack: markup } };
  await new Promise((failed) => client.consume("failing", (delivery) => failed(delivery.nack(refusal))));
  globalThis.books = client;
}

test("a failed message is tried now, and its dead letter shows the stack as text", async () => {
  await page.evaluate(fail, MARKUP);
  await visit("queues/failing");
  await press("Try now…");
  await press("Try now", dialog);
  await see("apart from 1 dead letter", page.getByRole("region", { name: "Why" }));

  await visit("find/order-8150");
  await press("Search the messages of all queues");
  await press("Payload", row("failing"));
  await see("shop.NoVat: no VAT", dialog);
  await see(MARKUP, dialog);
  await press("Close", dialog);
  await page.evaluate(async () => {
    await globalThis.books.request("queue.delete", { queue: "failing" });
    await globalThis.books.close();
  });
});
