// The parts of the console that need no browser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { position } from "./position.mjs";
import { changedSettings } from "./settings.mjs";

test("a time of day with a zone is on the present day of that zone", (context) => {
  context.mock.method(Date, "now", () => Date.parse("2026-01-31T23:30:00Z"));
  assert.deepEqual(position("23:00z"), { time: "2026-01-31T23:00:00.000Z" });
  assert.deepEqual(position("01:00+02:00"), { time: "2026-01-31T23:00:00.000Z" });
  assert.throws(() => position("01:00+99:00"), /is no position/);
});

test("only changed settings are sent, and a long number is changed as a number", () => {
  const settings = { retainMs: undefined, retainBytes: "9223372036854775806", maxRetries: 3, type: "FIFO", paused: true };
  const texts = { retainMs: "", retainBytes: "9223372036854775806", maxRetries: "3", type: "FIFO", paused: "true" };
  assert.deepEqual(changedSettings(settings, texts), {});
  const edited = { retainMs: "5", retainBytes: "1024", maxRetries: "0", type: "DELAY", paused: "false" };
  assert.deepEqual(changedSettings(settings, edited), { retainMs: 5, retainBytes: 1024, maxRetries: 0, type: "DELAY", paused: false });
});
