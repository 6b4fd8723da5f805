// A queue that one failing message blocks is explained, searched and freed.
import { test } from "node:test";
import { dialog, MARKUP, page, photograph, press, row, see, visit } from "./browser.mjs";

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
  await dialog.waitFor({ state: "detached" });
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
