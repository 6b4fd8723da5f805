// The dialogs that create a queue, and change its settings, replicas and bindings.
import { path, request } from "../api.js";
import { html } from "../preact.js";
import { go } from "../route.js";
import { changedSettings } from "../settings.js";
import { action, choice, field } from "../ui/dialog.js";
import { Notice } from "../ui/parts.js";
import { isStream } from "./stream.js";

const CHOICES = { dedupe: ["OFF", "ID", "FINGERPRINT"], deadLetter: ["true", "false"] };
const CHANGEABLE =
  "maxRetries ackTimeoutMs backoffMs ttlMs delayMs dedupe dedupeWindowMs deadLetter ratePerSecond maxInFlight unusedTimeoutMs";
const REPLICAS = ["1", "3", "5", "7"];

const beginningWith = (value, options) => [...new Set([`${value}`, ...options])];

export const createQueue = () =>
  action("Create", {
    question: "Creates a queue. With retainMs it is a stream. Only type, durability and singleActive cannot change later.",
    fields: [
      field("Name", "queue", { required: true }),
      ...Object.entries({
        type: ["FIFO", "PRIORITY", "DELAY"],
        durability: ["DISK", "OS", "MEMORY"],
        singleActive: ["true", "false"],
        replicas: REPLICAS,
      }).map(([name, options]) => choice(name, name, ["default", ...options])),
      field("retainMs", "retainMs", { type: "number", min: 1 }),
    ],
    run: async ({ queue, ...values }) => {
      const unset = { type: "", durability: "", singleActive: undefined };
      const chosen = Object.fromEntries(Object.entries(values).filter(([, text]) => text !== "default"));
      const settings = changedSettings(unset, chosen);
      if (chosen.singleActive) settings.singleActive = chosen.singleActive === "true";
      await request("PUT", path`queues/${queue}`, settings, { "If-None-Match": "*" });
      go("queues", queue);
    },
  });

function configure(data, address) {
  const { queue, etag, settings } = data;
  const canRetain = settings.type === "FIFO" && settings.durability !== "MEMORY";
  const names = [...(isStream(data) ? [] : ["maxDepth"]), ...CHANGEABLE.split(" "), ...(canRetain ? ["retainMs", "retainBytes"] : [])];
  const input = (name) =>
    CHOICES[name]
      ? choice(name, name, beginningWith(settings[name], CHOICES[name]))
      : field(name, name, {
          defaultValue: settings[name],
          required: settings[name] !== undefined,
          type: typeof settings[name] === "string" ? "text" : "number",
          step: name === "ratePerSecond" ? "any" : 1,
        });
  return action("Configure", {
    question: `Changes the settings of ${queue}. 0 removes ttlMs, ratePerSecond, maxInFlight or unusedTimeoutMs.${
      canRetain && !isStream(data) ? " A retention makes it a stream for good." : ""
    }`,
    fields: html`<div class="pair">${names.map(input)}</div>`,
    run: async (values) => {
      await request("PATCH", address, changedSettings(settings, values), { "If-Match": etag });
    },
  });
}

const replicate = ({ queue, settings, replicaChange }, address) =>
  action("Replicas", {
    question: ({ replicas = settings.replicas }) =>
      `Copies ${queue} to another number of nodes while it serves; it has ${settings.replicas} now.${
        replicas < settings.replicas ? " It will survive the loss of fewer nodes." : ""
      }${replicaChange ? " The present number calls the pending change off." : ""}`,
    fields: choice("replicas", "replicas", beginningWith(settings.replicas, REPLICAS)),
    run: async ({ replicas }) => {
      await request("PATCH", address, { replicas: Number(replicas) });
    },
  });

const bind = ({ queue }, address) =>
  action("Bind", {
    question: `${queue} gets the messages of a topic pattern from now on.`,
    fields: [
      field("Pattern", "pattern", { required: true, placeholder: "orders.#" }),
      field("Selector", "selector", { placeholder: "region = 'eu'" }),
      choice("Publications", "all", ["with a guarantee", "all"]),
    ],
    run: async ({ pattern, selector, all }) => {
      await request("POST", `${address}/bind`, { patterns: [pattern], selector: selector || undefined, all: all === "all" });
    },
  });

const unbind = ({ queue, bindings }, address) =>
  action("Unbind", {
    question: `${queue} gets no further messages of this pattern. Those that it has stay.`,
    fields: choice("Pattern", "pattern", bindings),
    run: async ({ pattern }) => {
      await request("POST", `${address}/unbind`, { patterns: [pattern] });
    },
  });

/** The buttons that change the definition of a queue. */
export const definitionActions = (data, address) => [
  configure(data, address),
  data.settings.durability === "DISK" && replicate(data, address),
  bind(data, address),
  data.bindings.length > 0 && unbind(data, address),
];

export const pendingReplicas = ({ replicaChange: change }) =>
  change && html`<${Notice} level="warn">Changing to ${change.to} replicas: ${change.obstacle || "the messages are being copied"}<//>`;
