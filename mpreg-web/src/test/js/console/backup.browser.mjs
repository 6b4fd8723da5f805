// A backup is downloaded, uploaded and restored under another name.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { dialog, page, photograph, press, row, see, visit } from "./browser.mjs";

const rest = (method, resource, body) =>
  page.evaluate(
    (given) => fetch(`api/v1/${given.resource}`, { method: given.method, body: JSON.stringify(given.body) }).then((reply) => reply.json()),
    { method, resource, body },
  );

test("a downloaded backup is restored, and one that is cut off is refused", async () => {
  await visit("backup");
  await rest("POST", "queues/saved/messages", { payload: 1 });
  await page.getByLabel("Only these queues").fill("misspelt");
  await press("Download");
  await see("no queue matches 'misspelt'");

  await page.getByLabel("Only these queues").fill("saved");
  const [download] = await Promise.all([page.waitForEvent("download"), press("Download")]);
  const buffer = await readFile(await download.path());
  const choose = (bytes) =>
    page.getByLabel("Backup file").setInputFiles({ name: "b", mimeType: "application/octet-stream", buffer: bytes });
  await choose(buffer.subarray(0, -1));
  await see("the backup is cut off");
  await choose(buffer);
  await see("1 message of 1 queue");

  await press("Check");
  await see("it has messages");
  await page.getByLabel("Rename").fill("saved=restored");
  await press("Check");
  await see("create", row("restored"));
  await photograph("backup");
  await press("Restore…");
  await press("Restore", dialog);
  await see("Restored 1 message.");
  await press("Close");
  assert.equal((await rest("GET", "queues/restored")).ready, 1);
  await rest("DELETE", "queues/saved");
  await rest("DELETE", "queues/restored");
});
