import assert from "node:assert/strict";
import { test } from "node:test";
import { carrying, correlated, inOrder, MpregError, MpregRefusal, ref } from "./mpreg.mjs";
import { node } from "./scripted-node.mjs";

const current = (answers) => node({ hello: ({ features }) => ({ features }), ...answers });
const plain = (value) => JSON.parse(JSON.stringify(value));
const command = (name, more) => ({ name, function: "f", ...more });

/* Returns the error with which a provided function answers. */
async function answerOf(handler, limits) {
  let returned;
  const answered = new Promise((resolve) => (returned = resolve));
  const it = node({ hello: () => ({ limits }), "rpc.register": () => ({ provider: "p" }), "rpc.return": (frame) => returned(frame) ?? {} });
  await (await it.connect()).register("f", handler);
  it.last().push({ op: "rpc.invoke", invocation: "i", provider: "p", args: [] });
  return (await answered).error;
}

test("commands in order follow each other, and keep what they follow already", () => {
  const last = command("c", { follows: ["a"] });
  assert.deepEqual(
    inOrder(command("a"), [command("b"), last]).map(({ follows }) => follows),
    [undefined, ["a"], ["a", "b"]],
  );
  assert.deepEqual(last.follows, ["a"]);
});

test("references escape their names, and an unset name is no wildcard", () => {
  assert.deepEqual(
    plain([
      ref.to("order.lines[0]"),
      ref.event("orders.*.paid", { field: "amount", timeoutMs: 5 }),
      ref.queue("eu.mail", "completed"),
      ref.queue("mail"),
      ref.cache("eu.prices", "a b.#"),
      ref.federation("eu", "join"),
    ]),
    [
      { $ref: "order.lines[0]" },
      { $event: "orders.*.paid", field: "amount", timeoutMs: 5 },
      { $event: "eu%2Email.completed", type: "QUEUE_MESSAGE" },
      { $event: "mail.*", type: "QUEUE_MESSAGE" },
      { $event: "eu%2Eprices.a%20b.%23", type: "CACHE_UPDATE" },
      { $event: "eu.join", type: "FEDERATION_SYNC" },
    ],
  );
  assert.throws(() => ref.queue(undefined, "completed"), { code: "MPREG-1400", details: { field: "queue" } });
  assert.throws(() => ref.cache("prices"), { code: "MPREG-1400", details: { field: "key" } });
});

test("a saga is submitted as it is written", async () => {
  const it = current({ "rpc.submit": ({ requestId }) => ({ requestId }) });
  const commands = inOrder(
    command("a", { retry: { attempts: 3 }, compensate: { function: "undo", args: [ref.to("a")] } }),
    command("b", { delayMs: 5, notBefore: new Date(0) }),
  );
  assert.equal(await (await it.connect()).submit(commands, { requestId: "r", onEnd: { queue: "q" } }), "r");
  const [sent] = it.of("rpc.submit");
  assert.deepEqual([sent.commands, sent.onEnd], [plain(commands), { queue: "q" }]);
});

test("a time that JSON would drop is refused", async () => {
  const it = current();
  const mpreg = await it.connect();
  for (const [name, value] of [
    ["delayMs", Number.NaN],
    ["delayMs", Infinity],
    ["notBefore", new Date("soon")],
  ]) {
    await assert.rejects(mpreg.submit([command("a"), command("b", { [name]: value })]), { details: { field: `commands[1].${name}` } });
  }
  assert.deepEqual(it.of("rpc.submit"), []);
});

test("an older node gets no option that it would ignore", async () => {
  const it = node();
  const mpreg = await it.connect();
  for (const [name, value] of Object.entries({
    follows: ["x"],
    delayMs: 5,
    notBefore: new Date(),
    retry: { attempts: 2 },
    compensate: { function: "undo" },
    args: [{ deep: [ref.queue("q", "completed")] }],
    kwargs: { late: ref.event("t", { timeoutMs: 5 }) },
  })) {
    await assert.rejects(mpreg.call([command("a", { [name]: value })]), { message: /too old/, details: { field: `commands[0].${name}` } });
  }
  await assert.rejects(mpreg.submit([command("a")], { onEnd: { topic: "t" } }), { details: { field: "onEnd" } });
  assert.deepEqual(it.ops(), ["hello", "ping"]);
  await mpreg.submit([command("a", { args: [ref.event("t"), { $lit: ref.queue("q") }] })]);
});

test("a workflow is read and steered by its id", async () => {
  const it = current({
    "rpc.status": ({ requestId }) => (requestId === "r" ? { found: true, workflow: { stuck: true } } : { found: false }),
    "rpc.result": ({ requestId }) => (requestId === "r" ? { found: false, state: "WAITING" } : { found: true, state: "COMPENSATED" }),
    "rpc.retry": () => ({ retried: true }),
    "rpc.skip": ({ command }) => ({ skipped: command === "a" }),
    "rpc.cancel": () => ({ cancelled: true }),
    "rpc.workflows": ({ state, cursor }) => ({ workflows: [{ state }], next: `${cursor}+` }),
  });
  const mpreg = await it.connect();
  const [open, other] = [mpreg.workflow("r"), mpreg.workflow("s")];
  assert.deepEqual([await open.status(), await other.status()], [{ stuck: true }, undefined]);
  assert.deepEqual([await open.result(), (await other.result()).state], [undefined, "COMPENSATED"]);
  assert.deepEqual([await open.retry(), await open.skip("a"), await open.cancel()], [true, true, true]);
  assert.deepEqual(it.seen.slice(-3).map(({ requestId }) => requestId), ["r", "r", "r"]);
  const page = await mpreg.workflows({ state: "FAILED", cursor: "c" });
  assert.deepEqual([page.workflows, page.next], [[{ state: "FAILED" }], "c+"]);
});

test("the result of a call has a state, also from an older node", async () => {
  const mpreg = await node({ "rpc.call": ({ commands: [{ name }] }) => ({ outcomes: { [name]: { status: name } } }) }).connect();
  assert.equal((await mpreg.call([command("SUCCEEDED")])).state, "SUCCEEDED");
  assert.equal((await mpreg.call([command("TIMED_OUT")])).state, "FAILED");
});

test("a caller learns the type of a failure, and tells a refusal from it", async () => {
  const it = node({ "rpc.call": ({ commands }) => ({ outcomes: { call: { status: "FAILED", error: commands[0].args[0] } } }) });
  const mpreg = await it.connect();
  const fail = (error) => mpreg.invoke("f", { code: "MPREG-1003", message: "no", ...error }).catch((failure) => failure);
  const broken = await fail({ type: "IOException" });
  assert(broken instanceof MpregError && !(broken instanceof MpregRefusal));
  assert.equal(broken.details.type, "IOException");
  const refused = await fail({ type: "CardDeclined", refusal: true });
  assert(refused instanceof MpregRefusal);
  assert.deepEqual([refused.code, refused.type, refused.reason], ["MPREG-1003", "CardDeclined", "no"]);
});

test("a provider sends the classes of its error, most specific first", async () => {
  class BankDown extends RangeError {}
  const thrown = (failure) => answerOf(() => Promise.reject(failure));
  assert.deepEqual(await thrown(new BankDown("no")), { message: "no", type: "BankDown", supertypes: ["RangeError", "Error"] });
  assert.deepEqual(await thrown(new DOMException("no", "AbortError")), { message: "no", type: "AbortError", supertypes: ["DOMException", "Error"] });
  assert.deepEqual(await thrown("no"), { message: "no", type: "Error", supertypes: [] });
  assert.deepEqual(await thrown(new MpregRefusal("CardDeclined", "no")), { message: "no", type: "CardDeclined", refusal: true });
});

test("a value that cannot be sent is reported as such", async () => {
  assert.equal((await answerOf(() => 1n)).unsendable, true);
  assert.equal((await answerOf(() => "x".repeat(2000), { frameBytes: 1000 })).unsendable, true);
});

test("sends a signal, and no wait for one to a node that would take it for data", async () => {
  const it = current({ "rpc.signal": () => ({ delivered: true }) });
  assert.equal(await (await it.connect()).workflow("w").signal("paid", { cents: 42 }), true);
  const [{ requestId, signal, payload }] = it.of("rpc.signal");
  assert.deepEqual([requestId, signal, payload], ["w", "paid", { cents: 42 }]);

  const older = await node({ hello: () => ({ features: ["workflows"] }) }).connect();
  await assert.rejects(older.submit([command("a", { args: [ref.signal("paid")] })]), /signals, kinds and conditions/);
});

test("a workflow carries the options that its edition, its client or its request turns off", async () => {
  const sent = async (options, own) => {
    const it = current({ "rpc.submit": () => ({ requestId: "r" }) });
    await (await it.connect(options)).submit([command("a")], own);
    const { oneEventEach, strictIds, headers } = it.of("rpc.submit")[0];
    return plain({ oneEventEach, strictIds, headers });
  };
  const off = { oneEventEach: false, strictIds: false };
  assert.deepEqual(await sent({}), {});
  assert.deepEqual(await sent({ compatibility: 0.5, undoOnPurpose: false, keepResults: false }), {});
  assert.deepEqual(await sent({ compatibility: " v0.3.0" }), off);
  assert.deepEqual(await sent({ compatibility: "0.2" }), { ...off, headers: { "mpreg.client.compatibility": "0.2" } });
  assert.deepEqual(await sent({ compatibility: "0.3", strictIds: true }, { oneEventEach: true }), { oneEventEach: true });
});

test("a workflow of edition 0.5 is undone only on purpose, which an older node cannot do", async () => {
  const offering = (...features) => node({ hello: () => ({ features: ["workflows", "signals", ...features] }), "rpc.submit": () => ({ requestId: "r" }) });
  const it = offering("workflowOptions");
  await (await it.connect({ compatibility: "0.5" })).submit([command("a")]);
  assert.equal(it.of("rpc.submit")[0].undoOnPurpose, true);
  assert.equal(it.of("rpc.submit")[0].keepResults, true);
  const older = await offering().connect({ compatibility: "0.5" });
  await assert.rejects(older.submit([command("a")]), { details: { field: "undoOnPurpose" } });
  assert.equal(await older.submit([command("a")], { undoOnPurpose: false, keepResults: false }), "r");
});

test("edition 0.6 asks for the refusal of dead steps, if a step has a condition", async () => {
  const sent = async (compatibility, step) => {
    const it = current({ "rpc.submit": () => ({ requestId: "r" }) });
    await (await it.connect({ compatibility })).submit([command("a"), step]);
    return it.of("rpc.submit")[0].noDeadSteps;
  };
  const conditional = command("b", { when: { field: "a", equals: 1 } });
  assert.deepEqual([await sent("0.6", conditional), await sent("0.6", command("b")), await sent("0.5", conditional)], [true, undefined, undefined]);
});

test("the stages of a workflow are read by its id", async () => {
  const it = current({ "rpc.stages": ({ requestId }) => (requestId === "r" ? { found: true, stages: { parent: "p" } } : { found: false }) });
  const mpreg = await it.connect();
  assert.equal((await mpreg.workflow("r").stages()).parent, "p");
  assert.equal(await mpreg.workflow("other").stages(), undefined);
});

test("in edition 0.2 invoke passes references on", async () => {
  const it = current({ "rpc.call": () => ({ outcomes: { call: { status: "SUCCEEDED" } }, results: {} }) });
  await (await it.connect({ compatibility: "0.2" })).invoke("f", { $event: "paid" });
  assert.deepEqual(it.of("rpc.call")[0].commands[0].args, [{ $event: "paid" }]);
});

test("an unknown edition or value is refused", async () => {
  await assert.rejects(current().connect({ compatibility: "0.7" }), { code: "MPREG-2001", message: /'0.7'.*upgrade/ });
  await assert.rejects(current().connect({ compatibility: "latest" }), { message: /0.2, 0.3, 0.4, 0.5, 0.6$/ });
  await assert.rejects(current().connect({ strictIds: "false" }), { details: { field: "strictIds" } });
});

test("a decision goes only to a node that knows it", async () => {
  const send = async (...features) => {
    const it = node({ hello: () => ({ features: ["workflows", ...features] }), "rpc.decide": () => ({ decided: true }) });
    const decided = await (await it.connect()).workflow("w").decide("DONE", { step: "pay", payload: 7 });
    const [{ requestId, decision, step, payload }] = it.of("rpc.decide");
    return [decided, requestId, decision, step, payload];
  };
  assert.deepEqual(await send("workflowOptions"), [true, "w", "DONE", "pay", 7]);
  await assert.rejects(send(), { details: { field: "decision" } });
});

test("the id of a signal goes only to a node that knows it", async () => {
  const send = async (...features) => {
    const it = node({ hello: () => ({ features: ["workflows", "signals", ...features] }), "rpc.signal": ({ signalId }) => ({ delivered: signalId === "p1" }) });
    return (await it.connect()).workflow("w").signal("paid", 1, { signalId: "p1" });
  };
  assert.equal(await send("workflowOptions"), true);
  await assert.rejects(send(), { details: { field: "signalId" } });
});

test("a node that would wait for a second event does not get a workflow that shares one", async () => {
  const it = node({ hello: () => ({ features: ["workflows", "signals"] }), "rpc.submit": () => ({ requestId: "r" }) });
  const mpreg = await it.connect({ compatibility: "0.3" });
  const waiting = ["a", "b"].map((name) => command(name, { args: [ref.event("paid")] }));
  await assert.rejects(mpreg.submit(waiting), { details: { field: "oneEventEach" } });
  assert.equal(await mpreg.submit(waiting.slice(1)), "r");
});

test("callbacks read carried values and pass them on, and carrying sets them", async () => {
  const it = node({ "rpc.register": () => ({ provider: "p" }), "queue.consume": () => ({ consumer: "c" }), subscribe: () => ({ subscription: "s" }) });
  const mpreg = await it.connect();
  const read = [];
  const pass = (what) => (item) => {
    read.push(item.carried);
    correlated("own", () => mpreg.send("out", what));
  };
  await mpreg.register("f", pass("call"));
  await mpreg.consume("q", pass("delivery"));
  await mpreg.subscribe("t", pass("message"));
  const headers = { "mpreg.carried.tenant": "acme", other: "x" };
  it.last().push({ op: "rpc.invoke", invocation: "i", provider: "p", args: [], headers });
  it.last().push({ op: "delivery", consumer: it.of("queue.consume")[0].consumer ?? "c", delivery: "d", headers });
  it.last().push({ op: "message", subscription: it.of("subscribe")[0].subscription ?? "s", headers });
  await mpreg.request("ping");
  await carrying({ tenant: "globex", order: 7 }, () => carrying({ tenant: undefined }, () => mpreg.send("out", "set")));
  await mpreg.send("out", "outside");

  assert.deepEqual(read, Array(3).fill({ tenant: "acme" }));
  const acme = { "mpreg.carried.tenant": "acme" };
  assert.deepEqual(Object.fromEntries(it.of("queue.send").map((frame) => [frame.payload, frame.headers])), {
    call: acme,
    delivery: acme,
    message: acme,
    set: { "mpreg.carried.order": "7" },
    outside: undefined,
  });
});

test("the list of an older node is not taken for the workflows with a value", async () => {
  const mpreg = await node({ hello: () => ({ version: "0.5.0" }) }).connect();
  await assert.rejects(mpreg.workflows({ carried: { tenant: "acme" } }), /too old/);
  await mpreg.workflows();
});
