import assert from "node:assert/strict";
import { test } from "node:test";
import { connect, controlTopics, correlated, MpregError, ticket } from "./mpreg.mjs";
import { node } from "./scripted-node.mjs";

const tick = () => new Promise((resolve) => setTimeout(resolve, 5));

test("the arguments of a single call are data", async () => {
  const it = node({ "rpc.call": () => ({ outcomes: { call: { status: "SUCCEEDED" } }, results: {} }) });
  const schema = { items: { $ref: "#/defs/line" } };
  const bytes = { $bytes: "/w==", contentType: "image/png" };
  await (await it.connect()).invoke("f", schema, [{ $event: "#" }], bytes, undefined);
  assert.deepEqual(it.of("rpc.call")[0].commands[0].args, [{ $lit: schema }, { $lit: [{ $event: "#" }] }, bytes, null]);
});

test("frames are read by the given parser", async () => {
  const it = node({ publish: () => ({ matched: 2 }) });
  const mpreg = await it.connect({ parse: (text) => ({ ...JSON.parse(text), text }) });
  assert.match((await mpreg.publish("a")).text, /"matched":2/);
});

test("greets and publishes", async () => {
  const it = node({ publish: () => ({ messageId: "m", matched: 2 }) });
  const mpreg = await it.connect({ client: "test" });
  assert.equal(mpreg.state, "connected");
  assert.equal(it.seen[0].client, "test");
  const receipt = await mpreg.publish("a.b", { n: 1 }, { headers: { k: "v" } });
  assert.equal(receipt.matched, 2);
  const { id, ...frame } = it.of("publish")[0];
  assert.deepEqual(frame, { op: "publish", topic: "a.b", payload: { n: 1 }, headers: { k: "v" } });
  mpreg.close();
  assert.equal(mpreg.state, "closed");
});

test("runs the example of the README", async () => {
  const it = node({
    subscribe: () => ({ subscription: "s", replayed: 0 }),
    "rpc.call": () => ({ requestId: "r", results: { echo: "LAX" }, outcomes: {}, successRate: 100 }),
  });
  const mpreg = await it.connect();
  const seen = [];
  await mpreg.subscribe(["quake.#"], (message) => seen.push(message.topic));
  const { results } = await mpreg.call([
    { name: "here", function: "geo.nearest-airport", args: [34.05, -118.25] },
    { name: "echo", function: "mpreg.echo", args: [{ $ref: "here.name" }] },
  ]);
  await mpreg.publish("quake.browser.micro", { note: results.echo });
  assert.deepEqual(it.of("publish")[0].payload, { note: "LAX" });
  it.last().push({ op: "message", subscription: it.of("subscribe")[0].subscription, topic: "quake.x", messageId: "m" });
  await tick();
  assert.deepEqual(seen, ["quake.x"]);
  mpreg.close();
});

test("rejects with the node's code and details", async () => {
  const it = node({
    publish: (frame, socket) => {
      socket.push({ op: "error", id: frame.id, code: "MPREG-1403", message: "no", details: { op: "publish" } });
    },
  });
  const mpreg = await it.connect();
  await assert.rejects(mpreg.publish("mpreg.x"), (failure) => {
    assert(failure instanceof MpregError);
    assert.equal(failure.code, "MPREG-1403");
    assert.deepEqual(failure.details, { op: "publish" });
    return true;
  });
  mpreg.close();
});

test("batches the requests of one task into one frame", async () => {
  let frames = 0;
  const it = node();
  const mpreg = await it.connect();
  const socket = it.last();
  const send = socket.send.bind(socket);
  socket.send = (text) => {
    frames++;
    send(text);
  };
  await Promise.all([mpreg.publish("a"), mpreg.publish("b"), mpreg.publish("c")]);
  assert.equal(frames, 1);
  mpreg.close();
});

test("refuses oversized and unserializable requests without sending them", async () => {
  const it = node({ hello: () => ({ limits: { frameBytes: 70_000 } }), "rpc.register": () => ({ provider: "p" }) });
  const mpreg = await it.connect();
  const sizes = [];
  const socket = it.last();
  const send = socket.send.bind(socket);
  socket.send = (text) => {
    sizes.push(new TextEncoder().encode(text).length);
    send(text);
  };
  const failure = await mpreg.publish("a", "ä".repeat(35_000)).catch((e) => e);
  assert.equal(failure.code, "MPREG-1413");
  assert.equal(failure.details.limit, 70_000);
  assert.deepEqual(sizes, []);
  await assert.rejects(mpreg.publish("a", 1n), TypeError);
  await Promise.all(Array.from({ length: 100 }, (_, n) => mpreg.publish("a", "ä".repeat(50 * n))));
  assert.equal(it.of("publish").length, 100);
  assert(sizes.length > 5 && Math.max(...sizes) <= 65_536, sizes.join());
  await mpreg.register("long", () => "x".repeat(70_000));
  it.last().push({ op: "rpc.invoke", invocation: "i", provider: "p", args: [] });
  await tick();
  await tick();
  assert.match(it.of("rpc.return")[0].error.message, /at most 70000/);
  assert.equal(mpreg.state, "connected");
  mpreg.close();
});

test("learns of the end of a subscription, and does not bring it back", async () => {
  const it = node({ subscribe: () => ({ replayed: 0 }) });
  const mpreg = await it.connect();
  const subscription = await mpreg.subscribe("a.#", () => {}, { subscription: "s", onSlow: "DISCONNECT" });
  await mpreg.subscribe("b.#", () => {}, { subscription: "other" });
  const end = { op: "subscription.ended", subscription: "s", code: "MPREG-1429", message: "too slow", details: { limit: 4 } };
  it.last().push({ ...end, tag: "another" });
  it.last().push({ ...end, tag: it.of("subscribe")[0].tag });
  const failure = await subscription.ended;
  assert(failure instanceof MpregError);
  assert.equal(failure.code, "MPREG-1429");
  assert.deepEqual(failure.details, { limit: 4 });
  assert.equal(await subscription.close(), false);
  it.seen.length = 0;
  it.last().end(1006);
  await mpreg.publish("x");
  assert.deepEqual(it.of("subscribe").map((frame) => frame.subscription), ["other"]);
  mpreg.close();
});

test("distinguishes a replaced, closed or refused subscription from one that the node ends", async () => {
  let refuse = false;
  const it = node({
    subscribe: (frame, socket) => {
      if (!refuse) {
        return { replayed: 0 };
      }
      // The end of the one before was on its way when this one was refused.
      const tag = it.of("subscribe")[1].tag;
      socket.push({ op: "subscription.ended", subscription: "s", tag, code: "MPREG-1409", message: "taken", details: {} });
      socket.push({ op: "error", id: frame.id, code: "MPREG-1429", message: "full", details: {} });
      return null;
    },
  });
  const mpreg = await it.connect();
  const subscribe = () => mpreg.subscribe("a", () => {}, { subscription: "s" });
  const first = await subscribe();
  const second = await subscribe();
  assert.equal(await first.ended, null);
  refuse = true;
  await assert.rejects(subscribe(), { code: "MPREG-1429" });
  assert.equal((await second.ended).code, "MPREG-1409");
  refuse = false;
  const third = await subscribe();
  assert.equal(await third.close(), true);
  assert.equal(await third.ended, null);
  const fourth = await subscribe();
  mpreg.close();
  assert.equal(await fourth.ended, null);
});

test("brings messages to a subscription until the node agrees to the one that replaces it", async () => {
  let agrees = true;
  const it = node({
    subscribe: (frame, socket) => {
      const message = (messageId) => ({ op: "message", subscription: "s", topic: "a", messageId });
      const reply = agrees ? { op: "ok" } : { op: "error", code: "MPREG-1429", message: "full", details: {} };
      socket.push([message("m1"), { ...reply, id: frame.id, replayed: 0 }, message("m2")]);
      return null;
    },
  });
  const mpreg = await it.connect();
  const got = [];
  const subscribe = (name) =>
    mpreg.subscribe("a", ({ messageId }) => got.push(name + messageId), { subscription: "s" });
  await subscribe("one ");
  got.length = 0;
  agrees = false;
  await assert.rejects(subscribe("two "), { code: "MPREG-1429" });
  agrees = true;
  await subscribe("three ");
  await tick();
  assert.deepEqual(got, ["one m1", "one m2", "one m1", "three m2"]);
  mpreg.close();
});

test("times out", async () => {
  const it = node({ latest: () => null });
  const mpreg = await it.connect();
  await assert.rejects(mpreg.request("latest", {}, { timeoutMs: 5 }), { code: "MPREG-1408" });
  mpreg.close();
});

test("reconnects and restores all registrations", async () => {
  let providers = 0;
  const it = node({
    subscribe: (frame) => ({ replayed: 0, truncated: frame.sinceMessageId ? true : undefined }),
    "rpc.register": () => ({ provider: `p${++providers}` }),
    latest: () => null,
  });
  const mpreg = await it.connect();
  const states = [];
  mpreg.onState((state) => states.push(state));
  const subscription = await mpreg.subscribe("a.#", () => {}, { backlogSeconds: 5 });
  await mpreg.consume("q", () => {}, { consumer: "k" });
  const provider = await mpreg.register("f", ({ args }) => args[0] * 2);
  it.last().push({ op: "message", subscription: subscription.id, topic: "a.b", messageId: "M1" });
  await tick();
  const open = mpreg.request("latest", {});
  await tick();
  assert.equal(subscription.truncated, false);
  it.seen.length = 0;
  it.refuse = true;
  it.last().end(1006);
  await assert.rejects(open, { code: "MPREG-1503" });
  const early = mpreg.publish("early");
  while (!it.sockets[1]?.ended) {
    await tick();
  }
  it.refuse = false;
  await early;
  assert.deepEqual(states, ["connecting", "connected"]);
  assert(it.sockets.length >= 3);
  assert.deepEqual(it.ops(), ["hello", "subscribe", "queue.consume", "rpc.register", "publish"]);
  assert.equal(it.of("subscribe")[0].sinceMessageId, "M1");
  assert.equal(it.of("subscribe")[0].backlogSeconds, undefined);
  assert.equal(subscription.truncated, true);
  it.last().push({ op: "rpc.invoke", invocation: "i", provider: "p2", args: [21], kwargs: {} });
  await tick();
  assert.equal(it.of("rpc.return")[0].value, 42);
  await provider.close();
  assert.equal(it.of("rpc.unregister")[0].provider, "p2");
  mpreg.close();
});

test("reports the stack of a function by topic", async () => {
  const it = node({ "rpc.register": () => ({ provider: "p" }) });
  const mpreg = await it.connect();
  const bill = () => {
    throw new TypeError("no");
  };
  await mpreg.register("bill", bill, { topics: ["orders"] });
  it.last().push({ op: "rpc.invoke", invocation: "i", provider: "p", args: [] });
  await tick();
  const { exception } = it.of("rpc.return")[0];
  mpreg.close();
  assert.equal(exception.type, "TypeError");
  assert.match(exception.stack, /bill/);
});

test("sends a new ticket for each connection", async () => {
  let tickets = 0;
  const it = node();
  const mpreg = await it.connect({
    ticket: async () => {
      if (++tickets === 2) {
        throw new Error("on purpose");
      }
      return `t-${tickets}`;
    },
  });
  it.last().end(1006);
  await mpreg.publish("a");
  assert.deepEqual(
    it.sockets.map((socket) => socket.url),
    ["ws://node/mpreg/ws?ticket=t-1", "ws://node/mpreg/ws?ticket=t-3"],
  );
  mpreg.close();
});

test("settles deliveries", async () => {
  const it = node({ "queue.ack": () => ({ acknowledged: 1 }) });
  const mpreg = await it.connect();
  const acked = [];
  await mpreg.consume("q", async (delivery) => {
    if (delivery.payload === "bad") {
      throw new Error("on purpose");
    }
    acked.push(await delivery.ack());
  }, { consumer: "k" });
  it.last().push({ op: "delivery", consumer: "k", delivery: "d1", payload: "good" });
  it.last().push({ op: "delivery", consumer: "k", delivery: "d2", payload: "bad" });
  await tick();
  await tick();
  assert.deepEqual(acked, [true]);
  assert.equal(it.of("queue.ack")[0].delivery, "d1");
  assert.deepEqual([it.of("queue.nack")[0].delivery, it.of("queue.nack")[0].reason], ["d2", "on purpose"]);
  assert.equal(it.of("queue.nack")[0].exception.type, "Error");
  assert.match(it.of("queue.nack")[0].exception.stack, /^Error\n +at /);
  assert.equal(it.of("queue.consume")[0].longRetries, undefined);
  mpreg.close();
});

test("a consumer of edition 0.5 asks for long retries, which an older node cannot give", async () => {
  const it = node({ hello: () => ({ features: ["retries"] }) });
  const mpreg = await it.connect({ compatibility: "0.5" });
  await mpreg.consume("q", () => {});
  assert.equal(it.of("queue.consume")[0].longRetries, true);
  const older = await node({ hello: () => ({ features: [] }) }).connect({ compatibility: "0.5" });
  await assert.rejects(older.consume("q", () => {}), /longRetries/);
  await older.consume("q", () => {}, { longRetries: false });
});

test("a consumer learns that its group had expired", async (t) => {
  const warn = t.mock.method(console, "warn", () => {});
  const mpreg = await node({ hello: ({ features }) => ({ features }), "queue.pull": () => ({ truncated: true }) }).connect();
  assert.equal((await mpreg.consume("q", () => {})).truncated, false);
  assert.equal((await mpreg.openPull("q")).truncated, true);
  assert.equal(warn.mock.callCount(), 1);
});

test("a consumer of a stream knows its start, and where each delivery stands", async () => {
  const it = node({
    hello: ({ features }) => ({ features }),
    "queue.consume": ({ queue }) => (queue === "stream" ? { offset: 0, adjusted: true } : {}),
  });
  const mpreg = await it.connect();
  const places = [];
  const note = ({ offset, epoch, missed }) => places.push([offset, epoch, missed]);
  const consumer = await mpreg.consume("stream", note, { consumer: "k", from: { time: new Date(0) } });
  assert.deepEqual(it.of("queue.consume")[0].from, { time: "1970-01-01T00:00:00.000Z" });
  assert.deepEqual(consumer.start, { offset: 0, adjusted: true });
  assert.equal((await mpreg.consume("plain", note)).start, undefined);
  it.last().push({ op: "delivery", consumer: "k", offset: 0, epoch: 1 });
  it.last().push({ op: "delivery", consumer: "k", offset: 8, epoch: 1, missed: 7 });
  await mpreg.request("ping");
  assert.deepEqual(places, [[0, 1, 0], [8, 1, 7]]);
});

test("options that an older node would ignore are not sent to it", async () => {
  const it = node();
  const mpreg = await it.connect();
  const refusal = (field) => ({ code: "MPREG-1400", details: { field } });
  await assert.rejects(mpreg.subscribe("t", () => {}, { durable: "d", persistent: true, shared: true }), refusal("shared"));
  await assert.rejects(mpreg.createQueue("s", { retainMs: 5 }), refusal("retainMs"));
  await assert.rejects(mpreg.request("queue.configure", { queue: "s", retainBytes: 5 }), refusal("retainBytes"));
  await assert.rejects(mpreg.createQueue("q", { ratePerSecond: 0.5 }), refusal("ratePerSecond"));
  await assert.rejects(mpreg.request("queue.configure", { queue: "q", maxInFlight: 2 }), refusal("maxInFlight"));
  await assert.rejects(mpreg.createQueue("q", { unusedTimeoutMs: 5000 }), refusal("unusedTimeoutMs"));
  await assert.rejects(mpreg.consume("s", () => {}, { from: "FIRST" }), refusal("from"));
  assert.deepEqual(it.ops(), ["hello", "ping"]);
  await mpreg.subscribe("t", () => {}, { durable: "d", persistent: true, shared: false });
  await mpreg.createQueue("q", { retainMs: undefined });
  await mpreg.consume("q", () => {}, { from: "NEXT" });
});

test("a persistent name yields in the editions before 0.4", async () => {
  for (const compatibility of ["0.3", "0.4"]) {
    const it = node();
    await (await it.connect({ compatibility })).subscribe("t", () => {}, { durable: "d", persistent: true });
    assert.equal(it.of("subscribe")[0].yields, compatibility === "0.3" ? true : undefined);
  }
});

test("a shared name is restored only at a node that shares", async (t) => {
  t.mock.method(console, "warn", () => {});
  const it = node({ hello: ({ features }) => (it.sockets.length === 2 ? {} : { features }) });
  const mpreg = await it.connect();
  await mpreg.subscribe("t", () => {}, { durable: "d", persistent: true, shared: true });
  for (const sent of [1, 2]) {
    it.last().end(1006);
    await mpreg.request("ping");
    assert.equal(it.of("subscribe").length, sent);
  }
});

test("a temporary queue is resumed before its consumer, until the node ends it", async () => {
  const it = node({ "temporary.create": () => ({ queue: "mpreg.temporary.1", key: "k" }) });
  const mpreg = await it.connect();
  const queue = await mpreg.createTemporaryQueue();
  await mpreg.consume(queue.name, () => {});
  await assert.rejects(mpreg.bind(queue.name, ["t"], { selector: "n = 1" }), /too old/);
  it.last().end(1006);
  await mpreg.request("ping");
  assert.deepEqual(it.ops().slice(-3), ["temporary.resume", "queue.consume", "ping"]);
  assert.equal(it.of("temporary.resume")[0].key, "k");
  it.last().push({ op: "temporary.ended", queue: queue.name, code: "MPREG-1404", message: "gone" });
  assert.equal((await queue.ended).code, "MPREG-1404");
  assert.equal(await queue.close(), false);
});

test("a temporary queue that is closed without a connection is deleted on the next one", async () => {
  const it = node({ "temporary.create": () => ({ queue: "mpreg.temporary.1", key: "k" }) });
  const mpreg = await it.connect();
  const queue = await mpreg.createTemporaryQueue();
  it.last().end(1006);
  assert.equal(await queue.close(), true);
  await mpreg.request("ping");
  await mpreg.request("ping");
  it.last().end(1006);
  await mpreg.request("ping");
  assert.deepEqual(it.ops().filter((op) => op.includes(".")), ["temporary.create", "temporary.resume", "queue.delete"]);
});

test("a subscription whose reply is late is taken back", async () => {
  const it = node({ subscribe: () => null });
  const mpreg = await it.connect();
  const late = mpreg.subscribe("t", () => {}, { subscription: "s", durable: "d", persistent: true });
  await tick();
  it.last().push({ op: "error", id: it.of("subscribe")[0].id, code: "MPREG-1408", message: "late" });
  await assert.rejects(late, { code: "MPREG-1408" });
  await mpreg.request("ping");
  assert.deepEqual(it.of("unsubscribe").map((frame) => frame.subscription), ["s"]);
});

test("reads a stream, and moves and deletes its groups", async () => {
  const page = { messages: [{ offset: 3, payload: "p" }], next: 4, adjusted: false };
  const it = node({
    "queue.read": () => page,
    "queue.seek": () => ({ offset: 3, adjusted: true }),
    "queue.deleteGroup": () => ({ deleted: false }),
  });
  const mpreg = await it.connect();
  assert.deepEqual(await mpreg.read("s"), page);
  await mpreg.read("s", { offset: 4 }, { limit: 5, pattern: "a.#" });
  assert.deepEqual(await mpreg.seek("s", "g", { offset: 0 }), { offset: 3, adjusted: true });
  assert.equal(await mpreg.deleteGroup("s", "g"), false);
  assert.deepEqual(it.seen.slice(-4).map(({ id, ...frame }) => frame), [
    { op: "queue.read", queue: "s", from: "FIRST" },
    { op: "queue.read", queue: "s", from: { offset: 4 }, limit: 5, pattern: "a.#" },
    { op: "queue.seek", queue: "s", group: "g", from: { offset: 0 } },
    { op: "queue.deleteGroup", queue: "s", group: "g" },
  ]);
});

test("a group that is left out is not the default group", async () => {
  const it = node({ "queue.seek": () => ({}), "queue.deleteGroup": () => ({}) });
  const mpreg = await it.connect();
  const refusal = { code: "MPREG-1400", details: { field: "group" } };
  await assert.rejects(mpreg.seek("s", undefined, "FIRST"), refusal);
  await assert.rejects(mpreg.deleteGroup("s"), refusal);
  await mpreg.deleteGroup("s", "");
  assert.deepEqual(it.ops().filter((op) => op.startsWith("queue.")), ["queue.deleteGroup"]);
});

test("answers invocations, reports failures, and aborts cancelled ones", async () => {
  const it = node({ "rpc.register": (frame) => ({ provider: frame.function }) });
  const mpreg = await it.connect();
  let aborted = false;
  await mpreg.register("bad", () => {
    throw new TypeError("no");
  });
  await mpreg.register("slow", ({ signal, progress }) => {
    progress(50, "half").catch(() => {});
    return new Promise((resolve) => signal.addEventListener("abort", resolve)).then(() => {
      aborted = true;
    });
  });
  it.last().push({ op: "rpc.invoke", invocation: "i1", provider: "bad", args: [] });
  it.last().push({ op: "rpc.invoke", invocation: "i2", provider: "slow", args: [] });
  it.last().push({ op: "rpc.invoke", invocation: "i3", provider: "gone", args: [] });
  it.last().push({ op: "rpc.cancelled", invocation: "i2" });
  await tick();
  const returns = Object.fromEntries(it.of("rpc.return").map((frame) => [frame.invocation, frame.error]));
  assert.deepEqual(returns.i1, { message: "no", type: "TypeError", supertypes: ["Error"] });
  assert.match(returns.i3.message, /no longer/);
  assert("i2" in returns, "the node learns that a cancelled function has ended");
  assert.equal(it.of("rpc.progress")[0].percent, 50);
  assert(aborted);
  await assert.rejects(mpreg.register("bad", () => {}), { code: "MPREG-1409" });
  mpreg.close();
});

test("configures a region, and gives a counter a lifetime", async () => {
  const it = node({
    hello: () => ({ features: ["atomics"] }),
    "cache.region": (frame) => ({ created: frame.region === "r" && frame.withoutMajority === "REFUSE" }),
    "cache.atomic": (frame) => ({ success: frame.ttlMs === 5 }),
  });
  const mpreg = await it.connect();
  const cache = mpreg.cache("r");

  assert.equal((await cache.configure({ withoutMajority: "REFUSE" })).created, true);
  assert.equal((await cache.atomic("n", "INCREMENT", { value: 1, ttlMs: 5 })).success, true);
  mpreg.close();

  const older = (await node({ hello: () => ({}) }).connect()).cache("r");
  await assert.rejects(older.atomic("n", "INCREMENT", { ttlMs: 5 }), /ttlMs: the node is too old/);
});

test("warms and compares the cache", async () => {
  const it = node({
    "cache.get": (frame) => ({ found: frame.key === "here", value: 1 }),
    "cache.put": (frame) => ({ stored: frame.key !== "raced", version: 1 }),
    "cache.warm": () => ({ peer: "n2", fetched: 3, entries: 4 }),
    "cache.check": (frame) => ({ agrees: true, repaired: frame.repair ? 1 : 0 }),
  });
  const mpreg = await it.connect();
  const cache = mpreg.cache("r");
  const seen = [];
  const load = (key) => {
    if (key === "bad") {
      throw new Error("no");
    }
    return key;
  };
  const end = await cache.warm(["here", "new", "raced", "bad", "new"], load, { onProgress: (state) => seen.push(state) });
  assert.equal(end.keys, 4);
  assert.equal(end.loaded, 1);
  assert.equal(end.present, 2);
  assert.equal(end.failures.bad.message, "no");
  assert.equal(seen.length, 4);
  assert.equal((await cache.warmFromPeers()).fetched, 3);
  assert.equal((await cache.check({ repair: true })).repaired, 1);
  mpreg.close();
});

test("does not keep a value that was invalidated while it was loaded", async () => {
  let open = 0;
  const it = node({
    "cache.get": (frame) => ({ found: false, reservation: frame.reserve ? `r${++open}` : undefined }),
    "cache.put": (frame) => ({ stored: frame.reservation === "r2", version: 1 }),
    "cache.release": () => ({ released: true }),
  });
  const mpreg = await it.connect();
  const cache = mpreg.cache("r");
  assert.equal(await cache.getOrLoad("a", () => "old", { tags: ["t"] }), "old");
  assert.equal(it.of("cache.put")[0].reservation, "r1");
  assert.deepEqual(it.of("cache.get")[0].tags, ["t"]);
  assert.equal((await cache.warm(["a"], () => "new")).loaded, 1);
  await assert.rejects(cache.getOrLoad("a", () => Promise.reject(new Error("no"))), { message: "no" });
  assert.equal(it.of("cache.release")[0].reservation, "r3");
  mpreg.close();
});

test("loads an old entry anew and gives the old value meanwhile", async () => {
  const it = node({
    "cache.get": () => ({ found: true, value: "old", reservation: "r1" }),
    "cache.put": () => ({ stored: true, version: 2 }),
  });
  const mpreg = await it.connect();
  assert.equal(await mpreg.cache("r").getOrLoad("a", () => "new"), "old");
  assert.equal((await mpreg.cache("r").getOrLoad("b", () => "new")), "old");
  assert.equal(it.of("cache.put")[0].value, "new");
  mpreg.close();
});

test("reads and writes the cache", async () => {
  const it = node({
    "cache.get": (frame) => (frame.key === "a" ? { found: true, value: null } : { found: false }),
    "cache.put": () => ({ stored: true, version: 1 }),
    "cache.remove": () => ({ removed: true }),
    "cache.invalidate": () => ({ invalidated: 3 }),
  });
  const mpreg = await it.connect();
  const cache = mpreg.cache("r");
  assert.equal(await cache.get("a"), null);
  assert.equal(await cache.get("b"), undefined);
  assert.equal((await cache.put("a", 1, { tags: ["t"] })).stored, true);
  assert.equal(await cache.remove("a"), true);
  assert.equal(await cache.invalidate({ tag: "t" }), 3);
  assert.deepEqual(it.of("cache.invalidate")[0].tag, "t");
  assert(it.seen.filter((frame) => frame.op.startsWith("cache.")).every((frame) => frame.region === "r"));
  mpreg.close();
});

test("repeats a registration that the node cannot take yet or denies, on the same connection", { timeout: 20_000 }, async (t) => {
  let refusals = 0;
  const it = node({
    subscribe: (frame, socket) =>
      refusals-- > 0 ? socket.push({ op: "error", id: frame.id, code: refusals === 1 ? "MPREG-1403" : "MPREG-1503", message: "no" }) : {},
  });
  const mpreg = await it.connect();
  await mpreg.subscribe(["a"], () => {});
  refusals = 3;
  it.last().end(1006);
  while (it.of("subscribe").length < 5 && !t.signal.aborted) {
    await tick();
  }
  assert.equal(it.sockets.length, 2);
  assert.equal(mpreg.state, "connected");
});

test("gives up when no node answers", async () => {
  const it = node();
  it.refuse = true;
  await assert.rejects(it.connect({ patienceMs: 20 }), { code: "MPREG-1503" });
});

test("replaces a connection that does not answer pings", async () => {
  const silent = { on: false };
  const it = node({ ping: () => (silent.on ? null : {}) });
  const mpreg = await it.connect({ heartbeatMs: 5, timeoutMs: 1000 });
  silent.on = true;
  await new Promise((resolve) => mpreg.onState((state) => state === "connecting" && resolve()));
  silent.on = false;
  await mpreg.publish("a");
  assert.equal(it.sockets[0].ended, true);
  assert.equal(it.sockets[0].closedWith, 4000);
  assert(it.sockets.length >= 2);
  mpreg.close();
});

test("refuses everything once it is closed", async () => {
  const it = node({ latest: () => null });
  const mpreg = await it.connect();
  const open = mpreg.latest("a");
  mpreg.close();
  await assert.rejects(open, { code: "MPREG-1503" });
  await assert.rejects(mpreg.publish("a"), { code: "MPREG-1503" });
});

test("hands on the trace of a message, and asks the monitor", async () => {
  const it = node({ subscribe: () => ({ replayed: 0 }), "monitor.search": ({ topic }) => ({ events: [{ topic }] }) });
  const mpreg = await it.connect();
  const trace = { traceparent: "00-1-2-01", tracestate: "a=1" };
  await new Promise((resolve) => {
    mpreg
      .subscribe("a", () => resolve(Promise.all([mpreg.send("q", 1), correlated("c", () => mpreg.send("q", 2))])), { subscription: "s" })
      .then(() => it.last().push({ op: "message", subscription: "s", topic: "a", messageId: "m", headers: { ...trace, k: "v" } }));
  });
  assert.deepEqual(it.of("queue.send").map((sent) => sent.headers), [trace, trace]);
  assert.deepEqual((await mpreg.search({ topic: "a" })).events, [{ topic: "a" }]);
  await Promise.all([mpreg.pairs(), mpreg.active(), mpreg.alerts(), mpreg.members(), mpreg.requests()]);
  assert.deepEqual(it.ops().slice(-5), ["monitor.pairs", "monitor.active", "monitor.alerts", "monitor.members", "transport.requests"]);
});

test("sends under the correlation id of the callback that runs", async () => {
  const it = node({ subscribe: () => ({ replayed: 0 }) });
  const mpreg = await it.connect();
  const handle = async ({ topic }) => {
    mpreg.publish("checked", topic);
    mpreg.publish("checked", topic, { correlationId: "own" });
    mpreg.latest("a");
    await tick();
    mpreg.publish("later");
    correlated("again", () => mpreg.send("q", 1));
  };
  await mpreg.subscribe("a", handle, { subscription: "s" });
  it.last().push({ op: "message", subscription: "s", topic: "a", messageId: "m1", headers: { correlationId: "c1" } });
  it.last().push({ op: "message", subscription: "s", topic: "a", messageId: "m2", headers: {} });
  await tick();
  await tick();
  await tick();
  assert.deepEqual(
    it.of("publish").map((frame) => frame.correlationId),
    ["c1", "own", "m2", "own", undefined, undefined],
  );
  assert.equal(it.of("latest")[0].correlationId, undefined);
  assert.equal(it.of("queue.send")[0].correlationId, "again");
});

test("accepts infinite and very long timeouts", async () => {
  for (const ever of [Infinity, 2 ** 31, 1e12]) {
    const it = node({ "rpc.call": (frame) => frame.slow ?? { requestId: "r", results: {}, outcomes: {} } });
    const mpreg = await it.connect({ patienceMs: ever, timeoutMs: ever, heartbeatMs: ever, longestRetryMs: ever });
    await mpreg.call([{ name: "a", function: "f" }], { timeoutMs: ever });
    assert.equal(it.of("rpc.call")[0].timeoutMs, ever === Infinity ? 36_500 * 86_400_000 : ever);
    await tick();
    assert.equal(it.of("ping").length, 1);
    mpreg.close();
  }
});

test("waits without end for a node that comes later", async () => {
  const it = node();
  it.refuse = true;
  const connecting = it.connect({ patienceMs: Infinity });
  await tick();
  it.refuse = false;
  assert.equal((await connecting).state, "connected");
});

test("says why there is no connection", async () => {
  const it = node();
  it.refuse = true;
  await assert.rejects(it.connect({ patienceMs: 20 }), { message: /within 20 ms: it cannot be reached/ });
  const ticket = () => Promise.reject(new Error("not logged in"));
  await assert.rejects(it.connect({ patienceMs: 20, ticket }), { message: /no ticket: not logged in/ });
  const untrusted = () => Promise.reject(new TypeError("fetch failed", { cause: new Error("self-signed certificate") }));
  await assert.rejects(it.connect({ patienceMs: 20, ticket: untrusted }), { message: /fetch failed: self-signed certificate/ });
});

test("reports the end of a consumer whose queue was deleted, and releases deliveries after a close", async () => {
  const it = node({ "queue.consume": (frame) => ({ consumer: frame.consumer }) });
  const mpreg = await it.connect();
  const deleted = await mpreg.consume("q", () => {}, { consumer: "k" });
  it.last().push({ op: "consumer.ended", consumer: "k", reason: "DELETED", code: "MPREG-1404", message: "gone" });
  assert.equal((await deleted.ended).code, "MPREG-1404");
  const closed = await mpreg.consume("q", () => {}, { consumer: "l" });
  await closed.close();
  assert.equal(await closed.ended, null);
  it.last().push({ op: "delivery", consumer: "l", delivery: "d", payload: 1 });
  await tick();
  await tick();
  assert.equal(it.of("queue.nack")[0].action, "RELEASE");
});

test("takes the value that another client loads, and reads and writes many keys at once", async () => {
  const it = node({
    "cache.get": (frame) => (frame.reserve ? { found: false, reservation: "r", queues: true } : { found: true, value: "theirs" }),
    "cache.getAll": (frame) => ({ values: { [frame.keys[0]]: 1 } }),
    "cache.putAll": (frame) => ({ stored: Object.keys(frame.entries).length }),
  });
  const region = (await it.connect()).cache("r");
  assert.equal(await region.getOrLoad("k", () => "own"), "theirs");
  assert.equal(await region.putAll(new Map([["a", 1]])), 1);
  assert.deepEqual(await region.getAll(new Set(["a", "b"])), { a: 1 });
  assert.equal(it.of("cache.release")[0].reservation, "r");
});

test("loads and stores cache entries under the caller's correlation id", async () => {
  const it = node({ "cache.get": () => ({ found: false, reservation: "r" }) });
  const mpreg = await it.connect();
  const load = () => mpreg.publish("loading");
  await correlated("c1", () => mpreg.cache("r").getOrLoad("a", load));
  await correlated("c2", () => mpreg.cache("r").warm(["b", "c"], load, { parallelism: 1 }));
  for (const op of ["cache.get", "publish", "cache.put"]) {
    assert.deepEqual(it.of(op).map((frame) => frame.correlationId), ["c1", "c2", "c2"], op);
  }
});

test("runs an invocation that arrives in the same frame as its registration's reply", async () => {
  const it = node({
    "rpc.register": (frame, socket) =>
      socket.push([
        { op: "ok", id: frame.id, provider: "p" },
        { op: "rpc.invoke", invocation: "i", provider: "p", args: [] },
      ]),
  });
  const mpreg = await it.connect();
  await mpreg.register("f", () => 42);
  await mpreg.request("ping");
  it.last().end(1006);
  await mpreg.request("ping");
  assert.deepEqual(it.of("rpc.return").map((frame) => frame.value), [42, 42]);
});

test("ends a consumer whose queue is gone after a reconnect, and all consumers on close", async () => {
  const it = node({
    "queue.consume": (frame) =>
      it.sockets.length > 1 && frame.queue === "gone" ? { op: "error", code: "MPREG-1404", message: "gone" } : {},
  });
  const mpreg = await it.connect();
  const gone = await mpreg.consume("gone", () => {});
  const kept = await mpreg.consume("kept", () => {});
  it.last().end(1006);
  await mpreg.request("ping");
  mpreg.close();
  assert.equal((await Promise.race([gone.ended, tick()]))?.code, "MPREG-1404");
  assert.equal(await Promise.race([kept.ended, tick()]), null);
});

test("asks the node for the cause of a refused handshake", async () => {
  const it = node();
  it.refuse = true;
  globalThis.fetch = async (url) => {
    assert.equal(url.href, "http://node/mpreg/access");
    return Response.json({ code: "MPREG-1401", message: "the node is secured" });
  };
  await assert.rejects(it.connect(), { code: "MPREG-1401", message: /the node is secured/ });
});

test("keeps trying with new tickets while a secured node cannot check them", async () => {
  const it = node();
  it.refuse = true;
  globalThis.fetch = async () => Response.json({ code: "MPREG-1401", message: "the node is secured" });
  let tickets = 0;
  const ticket = async () => {
    it.refuse = ++tickets < 5;
    return "t";
  };
  await it.connect({ ticket });
  assert.equal(tickets, 5);
});

test("replaces a connection without a greeting long before a request times out", async (t) => {
  const it = node({ hello: () => it.sockets.length !== 2 && {} });
  await it.connect();
  const after = setTimeout;
  // Ten seconds pass at once; the timeout of a request stays.
  t.mock.method(globalThis, "setTimeout", (action, ms) => after(action, ms === 10_000 ? 1 : ms));
  it.last().end(1006);
  for (let i = 0; i < 1000 && it.sockets.length < 3; i++) {
    await tick();
  }
  assert.equal(it.sockets[1].closedWith, 4000);
});

test("reports a refused origin", async () => {
  const it = node({ hello: (_frame, socket) => socket.end(1008, "origin 'x' may not connect") });
  await assert.rejects(it.connect(), { code: "MPREG-1403", message: /origin 'x'/ });
});

test("connects with a fresh token when one expires, and reports a refused one", async () => {
  let token = "first";
  globalThis.fetch = async (_url, { headers }) =>
    token === "stale"
      ? new Response("", { status: 401, headers: { "mpreg-refusal": "the token expired" } })
      : Response.json({ ticket: headers.Authorization.split(" ")[1] });
  const it = node();
  const mpreg = await it.connect({ ticket: () => ticket({ token }) });
  token = "stale";
  it.last().end(1008, "MPREG-1401: the token has expired");
  await assert.rejects(mpreg.publish("a"), { code: "MPREG-1401", message: /the token expired/ });
  token = "second";
  await mpreg.publish("a");
  assert.match(it.last().url, /ticket=second$/);
});

test("logs in at the node of its URL, with a password or the current token", async () => {
  const asked = [];
  globalThis.fetch = async (url, { headers }) => Response.json({ ticket: asked.push(`${url} ${headers.Authorization}`) });
  const it = node();
  await it.connect({ user: "jürgen", password: "a:€" });
  await it.connect({ token: "fixed" });
  await it.connect({ token: async () => "current" });
  assert.deepEqual(asked, [
    `http://node/mpreg/api/ticket Basic ${Buffer.from("jürgen:a:€").toString("base64")}`,
    "http://node/mpreg/api/ticket Bearer fixed",
    "http://node/mpreg/api/ticket Bearer current",
  ]);
  assert.match(it.last().url, /ticket=3$/);
});

test("refuses half a login, two logins, and a missing URL outside a page", async () => {
  for (const login of [{ user: "bob" }, { password: "secret" }, { user: "bob", password: "secret", token: "t" }]) {
    await assert.rejects(node().connect(login), { code: "MPREG-2001", message: /give one login/ });
  }
  await assert.rejects(connect(), { code: "MPREG-2001", message: /give connect a URL/ });
});

test("keeps a function private in edition 0.5, unless it is exported", async () => {
  const it = node({ "rpc.register": () => ({ provider: "p" }) });
  const current = await it.connect({ compatibility: "0.5" });
  await current.register("own", () => 1);
  await current.register("open", () => 1, { exported: true });
  await (await it.connect()).register("old", () => 1);
  assert.deepEqual(
    it.of("rpc.register").map((frame) => frame.private),
    [true, undefined, undefined],
  );
});

test("fills the templates of control topics", () => {
  assert.equal(controlTopics.queueDlq("orders.eu é€%"), "mpreg.queue.orders%2Eeu%20é%E2%82%AC%25.dlq");
  assert.equal(controlTopics.cacheEvents(undefined, "put"), "mpreg.cache.events.*.put");
  assert.equal(controlTopics.rpcFunctionFailed("ข่าว"), "mpreg.rpc.function.ข่าว.failed");
  assert.equal(controlTopics.rpcFunctionFailed("a.b"), "mpreg.rpc.function.a.b.failed");
  assert.throws(() => controlTopics.cacheEvents("r", "a.b"), /event/);
});

test("passes the chain of a call on to the function's publications", async () => {
  const it = node({ "rpc.register": () => ({ provider: "p" }) });
  const mpreg = await it.connect();
  await mpreg.register("f", () => mpreg.publish("inside"));
  it.last().push({ op: "rpc.invoke", invocation: "i", provider: "p", args: [], headers: { "mpreg.chain": "f", other: "x" } });
  await mpreg.request("ping");
  await mpreg.publish("outside");
  assert.deepEqual(it.of("publish").map((frame) => frame.headers), [{ "mpreg.chain": "f" }, undefined]);
});

test("reads and changes the federation", async () => {
  const it = node({
    "federation.rule.put": (frame) => ({ created: frame.targets[0] === "us" }),
    "federation.rule.remove": (frame) => ({ removed: frame.rule === "strong" }),
    "federation.rules": () => ({ rules: [{ rule: "strong" }] }),
    "federation.status": () => ({ reachable: ["us"] }),
    "federation.plan": () => ({ text: "eu" }),
  });
  const mpreg = await it.connect();
  assert.ok(await mpreg.putFederationRule({ rule: "strong", pattern: "a.#", targets: ["us"] }));
  assert.deepEqual(await mpreg.federationRules(), [{ rule: "strong" }]);
  assert.ok(await mpreg.removeFederationRule("strong"));
  assert.deepEqual((await mpreg.federationStatus()).reachable, ["us"]);
  assert.equal((await mpreg.federationPlan()).text, "eu");
  await mpreg.federationBreaker("us", "OPEN");
  assert.equal(it.of("federation.breaker")[0].action, "OPEN");
});

test("leaves a stopping node without a failed request", async () => {
  const it = node({ "queue.send": (frame, socket) => frame.payload > 1 && { via: it.sockets.indexOf(socket) } });
  const mpreg = await it.connect();
  assert.deepEqual(it.seen[0].features, ["leaving", "streams", "shared", "throttle", "atomics", "workflows", "copies", "pull", "selectors", "unused", "signals", "workflowOptions", "retries", "redelivered", "late"]);
  const first = mpreg.send("q", 1);
  it.last().push({ op: "node.leaving" });
  await new Promise((resolve) => mpreg.onState(resolve));
  const second = mpreg.send("q", 2);
  await mpreg.request("queue.ack", { delivery: "d" });
  await new Promise((resolve) => setTimeout(resolve, 50));
  assert.equal(it.sockets.length, 1);
  it.last().push({ op: "ok", id: it.of("queue.send")[0].id, via: 0 });
  assert.deepEqual([(await first).via, (await second).via], [0, 1]);
});

const KEPT = { subscription: "s", durable: "d", persistent: true };
const marked = (mark) => [
  { op: "subscription.mark", subscription: "s", mark },
  { op: "message", subscription: "s", topic: "a", messageId: `m${mark}`, payload: mark },
];
const acks = (it) => it.of("subscription.ack").map(({ durable, mark }) => `${durable}:${mark}`);

test("the marked messages of a frame get one acknowledgement, and others none", async () => {
  const it = node();
  const mpreg = await it.connect();
  await mpreg.subscribe("a", () => {}, KEPT);
  assert.equal(it.of("subscribe")[0].acks, true);
  it.last().push([...marked(1), ...marked(2)]);
  await tick();
  it.last().push(marked(3)[1]);
  await tick();
  assert.deepEqual(acks(it), ["d:2"]);

  await mpreg.subscribe("a", () => {}, KEPT);
  assert.deepEqual(it.of("subscribe").map((frame) => frame.continues), [false, true]);
});

test("in edition 0.5 a failed callback rejects its message, and later ones do not overtake it", async (t) => {
  t.mock.method(console, "warn", () => {});
  const it = node({ hello: ({ features }) => ({ features }), "subscription.ack": ({ rejected }) => (rejected ? { skipThrough: 3 } : {}) });
  const mpreg = await it.connect({ compatibility: "0.5" });
  const seen = [];
  const callback = async ({ payload }) => {
    seen.push(payload);
    if (payload === 2) {
      throw new RangeError("not yet");
    }
  };
  await mpreg.subscribe("a", callback, KEPT);
  it.last().push([1, 2, 3, 4].flatMap((mark) => marked(mark)));
  while (!acks(it).includes("d:4")) {
    await tick();
  }
  assert.equal(it.of("subscribe")[0].longRetries, true);
  assert.deepEqual(seen, [1, 2, 4]);
  const { mark, rejected } = it.of("subscription.ack").find((frame) => frame.rejected);
  assert.deepEqual([mark, rejected.reason, rejected.exception.type], [2, "not yet", "RangeError"]);
  mpreg.close();
});

test("an acknowledgement waits for the promises of all earlier callbacks", async () => {
  const it = node();
  const mpreg = await it.connect();
  const ends = [];
  await mpreg.subscribe("a", () => new Promise((resolve) => ends.push(resolve)), KEPT);
  it.last().push([...marked(1), ...marked(2), ...marked(3)]);
  await tick();
  ends[1]();
  await tick();
  assert.deepEqual(acks(it), []);
  ends[0]();
  await tick();
  assert.equal(acks(it).at(-1), "d:2");

  it.last().end(1006);
  while (mpreg.state !== "connected") {
    await tick();
  }
  ends[2]();
  await tick();
  assert.equal(acks(it).at(-1), "d:2", "a mark is valid on its own connection only");
});

test("a client that closes acknowledges what its callback has got", async () => {
  const it = node();
  const mpreg = await it.connect();
  let arrived;
  const first = new Promise((resolve) => (arrived = resolve));
  await mpreg.subscribe("a", () => arrived(), KEPT);
  it.last().push(marked(1));
  await first;
  mpreg.close();
  assert.deepEqual(acks(it), ["d:1"]);
});

test("numbers and booleans in headers travel as strings with their types", async () => {
  const it = node({ publish: () => ({}), "queue.send": () => ({}) });
  const mpreg = await it.connect();
  await mpreg.publish("a", 1, { headers: { n: 5, "a, b=%": 0.5, big: 2n ** 62n, ok: false, text: "7" } });
  await mpreg.send("q", 1, { headers: { n: 1.5, m: "2", "mpreg.types": "n=int,m=int" } });
  assert.deepEqual(it.of("publish")[0].headers, {
    n: "5",
    "a, b=%": "0.5",
    big: "4611686018427387904",
    ok: "false",
    text: "7",
    "mpreg.types": "a%2C%20b%3D%25=double,big=long,n=long,ok=boolean",
  });
  assert.deepEqual(it.of("queue.send")[0].headers, { n: "1.5", m: "2", "mpreg.types": "m=int,n=double" });
  mpreg.close();
});

test("a selector reaches only a node that heeds it", async () => {
  const selecting = { selector: "n > 1" };
  const current = node({ hello: ({ features }) => ({ features }), subscribe: () => ({ replayed: 0 }) });
  const mpreg = await current.connect();
  await mpreg.subscribe("a", () => {}, selecting);
  assert.equal(current.of("subscribe")[0].selector, "n > 1");
  mpreg.close();

  const older = await node({ hello: () => ({ features: ["shared"] }) }).connect();
  const subscribing = older.subscribe("a", () => {}, selecting);
  await assert.rejects(subscribing, /selector: the node is too old/);
  older.close();
});
