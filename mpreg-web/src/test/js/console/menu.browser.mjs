// The groups of the menu, and the switch for MPREG's own functions.
import assert from "node:assert/strict";
import { test } from "node:test";
import { page, photograph, see, visit } from "./browser.mjs";

test("a group leads to its pages, where MPREG's own functions show on request", async () => {
  await visit("overview");
  await page.getByRole("navigation", { name: "Groups" }).getByText("Work").click();
  const functions = page.getByRole("region", { name: "Functions" });
  await functions.locator(".panel").waitFor();
  assert.deepEqual(await page.locator(".pages a").allTextContents(), ["Calls", "Workflows", "Schedules"]);
  assert.equal(await functions.getByText("mpreg.echo").count(), 0);

  await functions.getByText("MPREG's own").click();
  await see("mpreg.echo", functions);
  await photograph("menu");
});
