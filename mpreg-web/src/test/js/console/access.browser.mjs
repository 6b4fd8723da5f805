// Rules, limits and blocks in the console.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dialog, gone, MARKUP, page, photograph, press, row, see, visit } from "./browser.mjs";

async function submit(verb, values, within = page) {
  await press(`${verb}…`, within);
  for (const [label, value] of Object.entries(values)) await dialog.getByLabel(label, { exact: true }).fill(value);
  await press(verb, dialog);
}

async function undo(verb, text) {
  await submit(verb, {}, row(text));
  await gone(row(text));
}

test("rules, limits and blocks are made and lifted, and a lockout is refused", async () => {
  await visit("access");
  await submit("Add a rule", { Name: "wages", Rule: "deny all on # to everyone" });
  await see("lock out the last administrator", dialog);
  await dialog.getByLabel("Rule", { exact: true }).fill("deny all on wages.# to user:guest");
  await press("Add a rule", dialog);
  await submit("Edit", { Rule: "deny send on wages.# to user:guest" }, row("wages"));
  await see("deny send on wages.#");
  await submit("Limit", { User: "eu/flooder", "Requests a second": "50" });
  await see("limited to 50/s", row("eu/flooder"));
  await submit("Block", { User: "mallory", Reason: MARKUP });
  await see(MARKUP, row("mallory"));
  assert.equal(await page.locator("main img").count(), 0);
  await photograph("access");
  await undo("Lift", "mallory");
  await undo("Lift", "eu/flooder");
  await undo("Remove", "wages");
});
