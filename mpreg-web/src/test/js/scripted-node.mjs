import assert from "node:assert/strict";
import { afterEach, beforeEach } from "node:test";
import { connect } from "./mpreg.mjs";

/* A client that stays open would keep the process alive after a test that has failed. */
const open = [];
afterEach(() => {
  while (open.length > 0) {
    open.pop().close();
  }
});

beforeEach(() => {
  globalThis.fetch = () => Promise.reject(new TypeError("no network"));
});

/** A node with scripted replies. */
export function node(answers = {}) {
  const it = { sockets: [], seen: [], refuse: false };
  it.WebSocket = class {
    constructor(url, protocols) {
      assert.deepEqual(protocols, ["mpreg.v1.json"]);
      this.url = url;
      it.sockets.push(this);
      setTimeout(() => (it.refuse ? this.end(1006) : this.onopen()));
    }
    send(text) {
      for (const frame of [].concat(JSON.parse(text))) {
        it.seen.push(frame);
        const answer = answers[frame.op] ?? (() => ({}));
        const fields = answer(frame, this);
        if (fields) {
          this.push({ op: "ok", id: frame.id, ...fields });
        }
      }
    }
    push(frame) {
      setTimeout(() => this.ended || this.onmessage({ data: JSON.stringify(frame) }));
    }
    end(code, reason = "") {
      this.ended = true;
      this.onclose({ code, reason });
    }
    close(code) {
      this.closedWith = code;
      if (!this.ended) {
        setTimeout(() => this.end(1000));
      }
    }
  };
  it.ops = () => it.seen.map((frame) => frame.op);
  it.of = (op) => it.seen.filter((frame) => frame.op === op);
  it.last = () => it.sockets.at(-1);
  it.connect = async (options = {}) => {
    const settings = { WebSocket: it.WebSocket, firstRetryMs: 2, longestRetryMs: 4, ...options };
    const mpreg = await connect("ws://node/mpreg/ws", settings);
    open.push(mpreg);
    return mpreg;
  };
  return it;
}
