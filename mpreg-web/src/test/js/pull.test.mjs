import assert from "node:assert/strict";
import { test } from "node:test";
import { node } from "./scripted-node.mjs";

const current = (answers) => node({ hello: ({ features }) => ({ features }), ...answers });

async function until(condition) {
  while (!condition()) {
    await new Promise((resolve) => setTimeout(resolve));
  }
}

/** Pushes deliveries for a take, and its end. */
function finish(socket, { consumer, take }, deliveries, error = {}) {
  for (const delivery of deliveries) {
    socket.push({ op: "delivery", consumer, queue: "q", delivery, payload: delivery, headers: {}, attempt: 1, ...error.fields });
  }
  socket.push({ op: "take.ended", consumer, take, delivered: deliveries.length, ...error });
  return {};
}

test("a take yields the deliveries before its end, none, or the node's error", async () => {
  const script = [[["a", "b"]], [[]], [[], { code: "MPREG-1503", message: "away" }], [["c"], { fields: { redelivered: true } }]];
  const it = current({ "queue.take": (frame, socket) => finish(socket, frame, ...script.shift()) });
  const mpreg = await it.connect();
  const consumer = await mpreg.openPull("q", { selector: "n > 1", autoAck: true });
  const first = consumer.take({ max: 5, waitMs: 70 });
  await assert.rejects(consumer.take(), { code: "MPREG-1409" });
  assert.deepEqual(
    (await first).map((one) => `${one.payload} ${one.redelivered}`),
    ["a false", "b false"],
  );
  assert.deepEqual(await consumer.take(), []);
  await assert.rejects(consumer.take(), { code: "MPREG-1503" });
  assert.equal((await mpreg.take("q")).redelivered, true);
  assert.deepEqual([it.of("queue.pull")[0].selector, it.of("queue.pull")[0].autoAck], ["n > 1", undefined]);
  assert.deepEqual([it.of("queue.take")[0].max, it.of("queue.take")[0].waitMs], [5, 70]);
  assert.deepEqual([it.of("queue.ack").length, it.of("queue.cancel").length], [2, 1]);
});

test("an aborted take releases the delivery that crosses its withdrawal", async () => {
  const it = current({ "queue.withdraw": (frame, socket) => finish(socket, frame, ["a"]) });
  const consumer = await (await it.connect()).openPull("q", { autoAck: true });
  const controller = new AbortController();
  const take = consumer.take({ waitMs: Infinity, signal: controller.signal });
  controller.abort();
  await assert.rejects(take, { name: "AbortError" });
  await until(() => it.of("queue.nack").length > 0);
  assert.deepEqual([it.of("queue.nack")[0].action, it.of("queue.ack")], ["RELEASE", []]);
});

test("a take goes on after a reconnection, and ends with its consumer", async () => {
  const it = current({ "queue.take": (frame, socket) => (it.of("queue.take").length === 2 ? finish(socket, frame, ["a"]) : {}) });
  const mpreg = await it.connect();
  const consumer = await mpreg.openPull("q");
  const take = consumer.take({ waitMs: 60_000 });
  await mpreg.request("ping");
  it.last().end(1006);
  assert.equal((await take)[0].payload, "a");
  assert.equal(it.of("queue.pull").length, 2);
  const closed = assert.rejects(consumer.take({ waitMs: 60_000 }), { code: "MPREG-1005" });
  await consumer.close();
  await closed;
});

test("a selector reaches no node that would ignore it", async () => {
  const it = node({ hello: ({ features }) => (it.sockets.length === 1 ? { features } : {}) });
  const mpreg = await it.connect();
  const consumer = await mpreg.consume("q", () => {}, { selector: "n > 1" });
  it.last().end(1006);
  assert.match((await consumer.ended).message, /selector: the node is too old/);
  await assert.rejects(mpreg.browse("q", { delayed: false }), /delayed: the node is too old/);
  await assert.rejects(mpreg.consume("q", () => {}, { keyAffinity: true }), /keyAffinity: the node is too old/);
  assert.deepEqual([it.of("queue.consume").length, it.of("queue.browse").length], [1, 0]);
});
