// An operator finishes stuck workflows, one by one and by their kind.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dialog, gone, MARKUP, page, photograph, press, row, see, visit } from "./browser.mjs";

async function submit(markup) {
  const { request } = await import("/mpreg/console/api.js");
  const commands = [
    { name: "letter", function: "mpreg.echo", args: [1] },
    { name: "pay", function: "mpreg.fail", args: [markup], follows: ["letter"], retry: { attempts: 1 } },
    { name: "file", function: "mpreg.echo", args: [{ $ref: "pay.receipt" }] },
  ];
  for (const requestId of ["refund-1", "refund-2", "refund-3"]) {
    await request("POST", "workflows", { requestId, kind: "refunds", undoOnPurpose: true, commands });
  }
}

test("a stuck step gets other arguments, and then a verdict whose value must fit", async () => {
  await page.evaluate(submit, MARKUP);
  await visit("workflows/refund-1");
  await see(/Stuck at pay.*give a verdict/);
  await press("Edit…", row("mpreg.fail"));
  const args = dialog.getByLabel("Arguments");
  assert.equal(await args.inputValue(), JSON.stringify([MARKUP]));
  await args.fill("[no money]");
  await press("Edit", dialog);
  await see("The arguments must be JSON", dialog);
  await args.fill('["no money"]');
  await press("Edit", dialog);
  await see(/Stuck at pay.*no money/);

  await press("Verdict…");
  await dialog.getByRole("combobox").selectOption("DONE");
  await dialog.getByLabel("to confirm").fill("pay");
  await dialog.getByLabel("Its value").fill('{"reciept": 1}');
  await press("Verdict", dialog);
  await see("step 'file' uses 'receipt'", dialog);
  await photograph("verdict");
  await dialog.getByLabel("Its value").fill('{"receipt": 1}');
  await press("Verdict", dialog);
  await see("succeeded", row("file"));
});

test("a cancelled workflow shows what stays done, and one verdict ends all of its kind", async () => {
  await visit("workflows/refund-2");
  await press("Cancel the workflow…");
  await press("Cancel the workflow", dialog);
  await see("waits for a verdict", row("mpreg.fail"));
  await see("stays done", row("letter"));

  await visit("workflows?kind=refunds");
  await press("Edit all…");
  await dialog.locator("[name=step]").fill("file");
  await dialog.getByLabel("Arguments").fill('{"1": "EUR"}');
  await dialog.getByLabel("to confirm").fill("refunds");
  await press("Edit all", dialog);
  await see(/1 done, 1 refused/, dialog);
  await press("Close", dialog);
  await press("Verdict for all…");
  await dialog.locator("[name=step]").fill("pay");
  await dialog.locator("[name=decision]").selectOption("NOT_DONE");
  await dialog.getByLabel("to confirm").fill("refunds");
  await press("Verdict for all", dialog);
  await see("2 done, 0 refused", dialog);
  await press("Close", dialog);
  await press("broken 1");
  await gone(row("refund-2"));
  await see("broken", row("refund-3"));
});
