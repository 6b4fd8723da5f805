import assert from "node:assert/strict";
import { test } from "node:test";
import { node } from "./scripted-node.mjs";

const settled = () => new Promise(setImmediate);

/** Replaces the timers and both clocks for one test. `sleep` moves only the wall clock, as a suspended machine does. */
function virtualTime(t) {
  const timers = new Set();
  let now = 0;
  let slept = 0;
  t.mock.method(performance, "now", () => now);
  t.mock.method(Date, "now", () => now + slept);
  t.mock.method(globalThis, "clearTimeout", (timer) => timers.delete(timer));
  t.mock.method(globalThis, "setTimeout", (action, ms = 0) => {
    const timer = { action, at: now + Math.max(0, ms) };
    timers.add(timer);
    return timer;
  });
  const pass = async (ms = 0) => {
    const end = now + ms;
    for (;;) {
      await settled();
      const [next] = [...timers].filter(({ at }) => at <= end).sort((a, b) => a.at - b.at);
      now = next?.at ?? end;
      if (!next) {
        return;
      }
      timers.delete(next);
      next.action();
    }
  };
  const result = async (promise, ms = 0) => {
    promise.catch(() => {});
    await pass(ms);
    return Promise.race([promise, settled().then(() => assert.fail("the promise is still open"))]);
  };
  return { pass, result, sleep: (ms) => (slept += ms), timers };
}

/** A connected client on virtual time, whose node grants every lock unless `answers` says otherwise. */
async function start(t, answers = {}, options = {}) {
  const time = virtualTime(t);
  let fence = 0;
  const script = {
    "lock.acquire": () => ({ acquired: true, lease: `l${++fence}`, fence }),
    "lock.renew": () => ({ held: true }),
    "lock.release": () => ({ released: true }),
    ...answers,
  };
  const it = node(script);
  const mpreg = await time.result(it.connect(options));
  const reply = (op, fields) => it.last().push({ op: "ok", id: it.of(op).at(-1).id, ...fields });
  const released = () => it.of("lock.release").map((frame) => frame.lease);
  return { ...time, it, mpreg, script, reply, released };
}

const silence = () => undefined;
const refusal = (code) => (frame, socket) => socket.push({ op: "error", id: frame.id, code, message: "no" });
const GRANT = { acquired: true, lease: "late", fence: 7 };
const fieldsOf = ({ id, op, ...fields }) => fields;

test("a lock is detached, renews itself, and is released once", async (t) => {
  const { it, mpreg, pass, result, released } = await start(t);
  const lock = await result(mpreg.acquireLock("a"));
  assert.deepEqual(fieldsOf(it.of("lock.acquire")[0]), { lock: "a", ttlMs: 10_000, waitMs: 0, detached: true });
  assert.deepEqual([lock.name, lock.fence, it.of("lock.renew").length], ["a", 1, 0]);
  await pass(31_000);
  assert.deepEqual([lock.held, it.of("lock.renew").length], [true, 9]);
  assert.deepEqual(await result(Promise.all([lock.close(), lock.close()])), [true, true]);
  await pass(31_000);
  assert.deepEqual([lock.held, lock.signal.aborted, it.of("lock.renew").length, released()], [false, true, 9, ["l1"]]);
});

test("a taken lock gives null, and a refusal its error", async (t) => {
  const { mpreg, script, result } = await start(t, { "lock.acquire": () => ({ acquired: false, holder: "x" }) });
  assert.equal(await result(mpreg.acquireLock("a")), null);
  await assert.rejects(result(mpreg.withLock("a", assert.fail)), { code: "MPREG-1408", details: { lock: "a" } });
  script["lock.acquire"] = refusal("MPREG-1403");
  await assert.rejects(result(mpreg.acquireLock("a", { waitMs: 60_000 })), { code: "MPREG-1403" });
  await assert.rejects(result(mpreg.lead("a", assert.fail)), { code: "MPREG-1403" });
});

test("a lease counts from the sending of the last confirmed request, and a late confirmation revives nothing", async (t) => {
  const { mpreg, pass, result, reply, released } = await start(t, { "lock.renew": silence });
  const lock = await result(mpreg.acquireLock("a", { ttlMs: 3000 }));
  await pass(2500);
  reply("lock.renew", { held: true }); // it was sent at 1000
  await pass(1100);
  assert.equal(lock.signal.aborted, false);
  await pass(200);
  assert.equal(lock.signal.reason.code, "MPREG-1408");
  reply("lock.renew", { held: true });
  await pass();
  assert.deepEqual([lock.held, released()], [false, []]);
});

test("a revoked lock is lost at once, and released only by its holder", async (t) => {
  const { mpreg, pass, result, released } = await start(t, { "lock.renew": () => ({ held: false }) });
  const lock = await result(mpreg.acquireLock("a"));
  await pass(3400);
  assert.deepEqual([lock.signal.reason.code, released()], ["MPREG-1409", []]);
  await result(lock.close());
  assert.deepEqual(released(), ["l1"]);
});

test("a lock is not held after the machine has slept through its lease", async (t) => {
  const { mpreg, result, sleep } = await start(t);
  const lock = await result(mpreg.acquireLock("a"));
  sleep(10_000);
  assert.deepEqual([lock.held, lock.signal.aborted], [false, true]);
});

test("a lock outlasts a reconnection and a failed renewal", async (t) => {
  const { it, mpreg, script, pass, result } = await start(t, { "lock.renew": refusal("MPREG-1503") });
  const lock = await result(mpreg.acquireLock("a"));
  await pass(5000);
  it.last().end(1006);
  script["lock.renew"] = () => ({ held: true });
  await pass(20_000);
  assert.deepEqual([lock.held, it.sockets.length, it.of("lock.acquire").length], [true, 2, 1]);
});

test("a lock that was waited for is renewed before it is handed out", async (t) => {
  const { it, mpreg, pass, result, reply } = await start(t, { "lock.acquire": silence, "lock.renew": silence });
  let lock;
  const waiting = mpreg.acquireLock("a", { waitMs: Infinity }).then((granted) => (lock = granted));
  await pass(100_000);
  reply("lock.acquire", GRANT);
  await pass();
  assert.equal(lock, undefined);
  reply("lock.renew", { held: false });
  await pass(5000);
  assert.deepEqual([lock, it.of("lock.acquire").length], [undefined, 2]);
  reply("lock.acquire", { ...GRANT, fence: 9 });
  await pass();
  reply("lock.renew", { held: true });
  await result(waiting);
  assert.deepEqual([lock.held, lock.fence], [true, 9]);
});

test("a wait goes on at the next node, for the time that is left", async (t) => {
  const { it, mpreg, pass, result, reply } = await start(t, { "lock.acquire": silence });
  const waiting = mpreg.acquireLock("a", { waitMs: 20_000 });
  await pass(5000);
  it.last().push({ op: "node.leaving" });
  await pass(2000);
  assert.deepEqual([it.sockets.length, it.of("lock.acquire").map((frame) => frame.waitMs)], [2, [20_000, 13_980]]);
  reply("lock.acquire", { acquired: false });
  assert.equal(await result(waiting), null);
});

test("an aborted wait is cancelled, and a lock that is granted nevertheless is released", async (t) => {
  const { it, mpreg, pass, result, reply, released } = await start(t, { "lock.acquire": silence });
  const controller = new AbortController();
  const waiting = mpreg.acquireLock("a", { waitMs: 20_000, signal: controller.signal });
  await pass(5000);
  controller.abort();
  await assert.rejects(result(waiting), { name: "AbortError" });
  assert.match(it.of("lock.cancel")[0].requestId, /^w-/);
  assert.equal(it.of("lock.cancel")[0].requestId, it.of("lock.acquire")[0].requestId);
  reply("lock.acquire", GRANT);
  await pass();
  assert.deepEqual(released(), ["late"]);
});

test("an action under a lock gives its result, its failure, or the loss of the lock", async (t) => {
  const { mpreg, script, result, released } = await start(t);
  assert.equal(await result(mpreg.withLock("a", async (lock) => lock.fence)), 1);
  await assert.rejects(result(mpreg.withLock("a", () => Promise.reject(new RangeError()))), RangeError);
  script["lock.renew"] = () => ({ held: false });
  const slow = () => new Promise((resolve) => setTimeout(resolve, 5000));
  await assert.rejects(result(mpreg.withLock("a", slow), 5000), { code: "MPREG-1409" });
  assert.deepEqual(released(), ["l1", "l2", "l3"]);
});

test("a client that closes tells the holders, releases their locks, and leaves no timer", async (t) => {
  const { mpreg, script, pass, result, released, timers } = await start(t);
  const lock = await result(mpreg.acquireLock("a"));
  const closing = await result(mpreg.acquireLock("b"));
  await result(mpreg.lead("c", () => {}));
  script["lock.acquire"] = silence;
  const waiting = mpreg.acquireLock("d", { waitMs: Infinity });
  let releasedBefore;
  lock.signal.onabort = () => (releasedBefore = released());
  closing.close();
  mpreg.close();
  await assert.rejects(result(waiting), { code: "MPREG-1503" });
  await pass();
  assert.deepEqual([releasedBefore, released(), timers.size], [[], ["l1", "l2", "l3"], 0]);
});

test("a leader campaigns again after a loss, and releases the lock only when its work has stopped", async (t) => {
  const { it, mpreg, script, pass, result, released } = await start(t, { "lock.renew": () => ({ held: false }) });
  const terms = [];
  const campaign = await result(mpreg.lead("a", (lock) => new Promise((stop) => terms.push({ lock, stop }))));
  await pass(8000);
  assert.deepEqual([terms.length, terms[0].lock.signal.aborted, released()], [1, true, []]);
  script["lock.renew"] = () => ({ held: true });
  terms[0].stop();
  await pass(30_000);
  assert.deepEqual([terms.length, terms[1].lock.held, released()], [2, true, ["l1"]]);
  const closed = campaign.close();
  await pass();
  assert.deepEqual([terms[1].lock.held, released()], [false, ["l1"]]);
  terms[1].stop();
  assert.equal(await result(closed), true);
  await pass(30_000);
  assert.deepEqual([it.of("lock.acquire").length, released()], [2, ["l1", "l2"]]);
});

test("a leader stays one after its callback has returned, and steps down if that fails", async (t) => {
  const { mpreg, pass, result, released } = await start(t);
  const warn = t.mock.method(console, "warn", () => {});
  const fences = [];
  await result(mpreg.lead("a", ({ fence }) => fences.push(fence) === 1 && assert.fail("no database")));
  await pass(60_000);
  assert.deepEqual([fences, released(), warn.mock.callCount()], [[1, 2], ["l1"], 1]);
});

test("a campaign outlasts a cluster without a majority", async (t) => {
  const { mpreg, script, pass, result, reply } = await start(t, { "lock.acquire": refusal("MPREG-1503") });
  const fences = [];
  await result(mpreg.lead("a", ({ fence }) => fences.push(fence)));
  await pass(5000);
  script["lock.acquire"] = silence;
  await pass(1000);
  reply("lock.acquire", GRANT);
  await pass();
  assert.deepEqual(fences, [7]);
});

test("counters and fences beyond 2^53 are exact, and other frames are read as before", async (t) => {
  const answer = (fields) => (frame, socket) => {
    const other = '{"op":"message","subscription":"s","payload":[9007199254740993,{"$long":"x"}]}';
    setTimeout(() => socket.onmessage({ data: `[${other},{"op":"ok","id":"${frame.id}",${fields}}]` }));
  };
  const { mpreg, result } = await start(t, {
    "counter.add": answer('"value":9007199254740993'),
    "counter.list": answer('"counters":[{"counter":"9007199254740993","value":9007199254740991}]'),
    "lock.acquire": answer('"acquired":true,"lease":"l","fence":9223372036854775807'),
  });
  const payloads = [];
  await result(mpreg.subscribe("a", (message) => payloads.push(message.payload), { subscription: "s" }));
  assert.equal(await result(mpreg.counter("c").add()), 9007199254740993n);
  assert.deepEqual(await result(mpreg.counters()), [{ counter: "9007199254740993", value: 9007199254740991 }]);
  assert.equal((await result(mpreg.acquireLock("a"))).fence, 9223372036854775807n);
  assert.deepEqual(payloads[0], [2 ** 53, { $long: "x" }]);
  for (const by of [0, 1.5, 2 ** 53, 2n ** 53n, "1", null, NaN]) {
    await assert.rejects(result(mpreg.counter("c").add(by)), { code: "MPREG-1400", details: { field: "by" } });
  }
});

test("each method of locks, counters, declarations and schedules is one operation", async (t) => {
  const { it, mpreg, script, result } = await start(t);
  const nightly = { schedule: "s", cron: "0 3 * * *", queue: "q" };
  for (const [call, op, fields, reply, expected] of [
    [() => mpreg.locks(), "lock.list", {}, { locks: [{ lock: "a" }] }, [{ lock: "a" }]],
    [() => mpreg.revokeLock("a"), "lock.revoke", { lock: "a" }, { revoked: true }, true],
    [() => mpreg.counter("c").add(5n), "counter.add", { counter: "c", by: 5 }, { value: 6 }, 6],
    [() => mpreg.counter("c").get(), "counter.get", { counter: "c" }, { value: 6 }, 6],
    [() => mpreg.counter("c").remove(), "counter.remove", { counter: "c" }, { removed: true }, true],
    [() => mpreg.declare({ queue: "q", group: "g" }), "declaration.put", { queue: "q", group: "g" }, {}],
    [() => mpreg.undeclare({ durable: "n" }), "declaration.remove", { durable: "n" }, { removed: true }, true],
    [() => mpreg.putSchedule(nightly), "schedule.put", nightly, { created: true }, true],
    [() => mpreg.pauseSchedule("s"), "schedule.pause", { schedule: "s" }, {}],
    [() => mpreg.resumeSchedule("s"), "schedule.resume", { schedule: "s" }, {}],
    [() => mpreg.runSchedule("s"), "schedule.run", { schedule: "s" }, { due: "2027-01-01T00:00:00Z" }, "2027-01-01T00:00:00Z"],
    [() => mpreg.removeSchedule("s"), "schedule.remove", { schedule: "s" }, { removed: true }, true],
    [() => mpreg.schedules(), "schedule.list", {}, { schedules: [nightly] }, [nightly]],
  ]) {
    script[op] = () => reply;
    assert.deepEqual(await result(call()), expected);
    assert.deepEqual(it.of(op).map(fieldsOf), [fields]);
  }
});

test("the list of schedules is read to its end", async (t) => {
  const page = ({ after = "" }) => ({ schedules: [{ schedule: `${after}a` }], more: after.length < 2 });
  const { mpreg, result } = await start(t, { "schedule.list": page });
  assert.deepEqual(await result(mpreg.schedules()), [{ schedule: "a" }, { schedule: "aa" }, { schedule: "aaa" }]);
});
