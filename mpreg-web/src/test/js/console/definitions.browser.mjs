// The download and the import of a definitions file.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { dialog, MARKUP, page, photograph, press, row, see, visit } from "./browser.mjs";

const upload = (text) =>
  page
    .locator("input[type=file]")
    .setInputFiles({ name: "mpreg.json", mimeType: "application/json", buffer: Buffer.from(text, "utf16le") });

async function download() {
  const [file] = await Promise.all([page.waitForEvent("download"), press("Download")]);
  return readFile(await file.path(), "utf8");
}

test("a file is refused by line, or compared, applied, downloaded and pruned", async () => {
  await visit("definitions");
  const before = JSON.parse(await download()).policies;
  await upload(`{"policies": {\r\n"filed": {"${MARKUP}": 1}}}`);
  await see(`line 2: policy 'filed': there is no setting '${MARKUP}'`);

  await upload(`\ufeff{"policies": {"filed": {"pattern": "filed.#", "maxLatency": "1 s",}}} // new`);
  await see('maxLatency: "1s"', row("filed"));
  await photograph("definitions");
  await press("Apply…");
  await press("Apply", dialog);
  await see("Made 1 change.");
  await press("Close");
  await see("No differences");
  assert.deepEqual(JSON.parse(await download()).policies.filed, { maxLatency: "1s", pattern: "filed.#" });

  await upload(JSON.stringify({ policies: before }));
  await see("1 definition more");
  await page.getByLabel("Prune what the file lacks").check();
  await see("remove", row("filed"));
  await press("Apply…");
  await see("1 of them cannot be undone.", dialog);
  await dialog.getByRole("textbox").fill(await dialog.locator("b").textContent());
  await press("Apply", dialog);
  await see("Made 1 change.");
  await press("Close");
  assert.deepEqual(JSON.parse(await download()).policies, before);
});
