// The axes of a curve, and its values under the pointer and at the arrow keys.
import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { gone, page, photograph, see, visit } from "./browser.mjs";

const OVERVIEW = "**/api/v1/overview";
const endsAt = new Date("2026-01-31T14:30:00");
const published = Array.from({ length: 180 }, (_, index) => 1000 + index * 10);
const series = { published, acknowledged: [0, 0.5, 0.2], calls: published.map((_, index) => 40 + 30 * Math.sin(index / 9)), hits: [] };
const plot = (figure) => page.getByRole("slider", { name: figure });
const axis = (figure, name) =>
  page
    .locator(".chart", { has: plot(figure) })
    .locator(`.${name} li`)
    .allTextContents();

describe("a curve", () => {
  before(async () => {
    await visit("locks");
    // One answer for all polls: an alert that comes or goes would move the curves away from the pointer.
    const overview = await page.evaluate(async () => (await fetch("api/v1/overview")).json());
    await page.route(OVERVIEW, (route) => route.fulfill({ json: { ...overview, curves: { stepMs: 5000, endsAt, series } } }));
    await visit("overview");
    await plot("published").waitFor();
  });
  after(() => page.unrouteAll({ behavior: "ignoreErrors" }));

  test("has round amounts with their unit, and 15 minutes however young the node is", async () => {
    assert.deepEqual(await axis("published", "amounts"), ["4\u202f000/s", "2\u202f000/s", "0/s"]);
    assert.deepEqual(await axis("acknowledged", "amounts"), ["1/s", "0.5/s", "0/s"]);
    assert.deepEqual(await axis("acknowledged", "times"), ["14:15", "14:20", "14:25", "14:30"]);
    assert.equal(await plot("hits").getAttribute("aria-valuetext"), "no values yet");
  });

  test("shows the value under the pointer until the pointer leaves", async () => {
    await plot("published").hover();
    await see(/^1\s890\/s at 14:22:30$/);
    await plot("acknowledged").hover();
    await see(/^0\/s at 14:29:50$/);
    await page.getByRole("heading").first().hover();
    await gone(page.locator(".reading"));
  });

  test("is read by keys, which stop at its ends", async () => {
    await plot("published").focus();
    await see(/^2\s790\/s at 14:30:00$/);
    for (const key of ["ArrowRight", "ArrowLeft", "PageDown"]) await page.keyboard.press(key);
    await see(/^2\s660\/s at 14:28:55$/);
    await photograph("curves");
    for (const key of ["Home", "ArrowLeft", "ArrowRight"]) await page.keyboard.press(key);
    await see(/^1\s010\/s at 14:15:10$/);
    assert.match(await plot("published").getAttribute("aria-valuetext"), /^1\s010\/s at 14:15:10$/);
    await plot("published").blur();
  });
});
