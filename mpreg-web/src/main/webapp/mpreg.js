/**
 * MPREG for browsers, and for everything else that has a WebSocket: topics, queues, calls, workflows, cache, locks, counters
 * and schedules of a node over one connection. It reconnects by itself and restores subscriptions, consumers and functions.
 *
 *     import { connect } from "/mpreg/mpreg.js";
 *     const mpreg = await connect();
 *     await mpreg.subscribe(["orders.#"], (message) => console.log(message.topic, message.payload));
 *     await mpreg.publish("orders.eu.placed", { id: 17 });
 *
 * The protocol is `mpreg.v1.json`, see docs/reference/wire.md. No dependencies.
 *
 * @module mpreg
 */

const SUBPROTOCOL = "mpreg.v1.json";
const UNAVAILABLE = "MPREG-1503";
const FUNCTION_FAILED = "MPREG-1003";
const NOT_AUTHENTICATED = "MPREG-1401";
const FORBIDDEN = "MPREG-1403";
const TIMED_OUT = "MPREG-1408";
const CONFLICT = "MPREG-1409";
const TOO_LARGE = "MPREG-1413";
/** The size up to which requests are batched in one frame, in characters. */
const BATCH_CHARACTERS = 16_384;
const MISSED_BEATS = 3;
/** A server may accept a connection for a node that stops, and then leave it open. */
const HELLO_MS = 10_000;
/** The longest delay of a JavaScript timer; a longer one fires at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;
/** A hundred years, which the node treats as unlimited; JSON has no infinity. */
const EVER_MS = 36_500 * 86_400_000;
/** The length limit of an id, in characters. */
const MAX_ID_LENGTH = 256;
/** Operations that carry a correlation id. */
const CHOOSING = /^queue\.(consume|browse)$/;
const CORRELATED = /^(publish|queue\.send|queue\.sendVia|rpc\.call|rpc\.submit|cache\..+)$/;
/** Operations that finish work of their own connection. */
const BOUND = /^(queue\.(ack|nack|extend)|lock\.cancel|subscription\.ack|rpc\.(return|progress|cancel))$/;
/** Operations whose replies hold 64-bit numbers that must not be rounded. */
const EXACT = /^(lock|counter)\./;
/** The start of the headers with carried values. */
const CARRIED = "mpreg.carried.";
/** The header with the types of other headers. */
const TYPES = "mpreg.types";
const LEASE_MS = 10_000;
/** The part of a lease that its holder gives up, for late timers and for clocks that run at different rates. */
const LEASE_MARGIN = 0.1;
const LOCK_RETRY_MS = 1000;
/** The close code of a connection that the client gives up for another. */
const RECONNECTING = 4000;
const DRAIN_POLL_MS = 20;
const ACK_RETRY_MS = 1000;
/** The features of a node without which it would ignore an option. */
const FEATURES = ["streams", "shared", "throttle", "atomics", "workflows", "copies", "pull", "selectors", "unused", "signals", "workflowOptions", "retries"];
const EDITIONS = ["0.2", "0.3", "0.4", "0.5", "0.6"];
/** The options whose defaults depend on the edition, see docs/reference/editions.md. */
const EDITION_OPTIONS = {
  oneEventEach: [false, false, true, true, true],
  strictIds: [false, false, true, true, true],
  namesYield: [true, true, false, false, false],
  stepTimeouts: [false, true, true, true, true],
  typedReferences: [false, true, true, true, true],
  longRetries: [false, false, false, true, true],
  setAside: [false, false, false, false, true],
  undoOnPurpose: [false, false, false, true, true],
  keepResults: [false, false, false, true, true],
  noDeadSteps: [false, false, false, false, true],
  privateFunctions: [false, false, false, true, true],
};
/** Operations that carry commands. */
const WITH_COMMANDS = /^rpc\.(call|submit|explain)$/;

/** The correlation id of the running code; see {@link correlated}. */
let correlation;
/** The headers that the running function or callback hands on. */
let callHeaders;

/**
 * Runs an action under a correlation id. Requests before its first `await` carry the id, unless they have their own.
 * Callbacks of subscriptions, consumers and functions run under the id of their message or call. After an `await`, call
 * this again, or give `correlationId` among the options.
 *
 * @template T
 * @param {string|undefined} correlationId
 * @param {() => T} action
 * @returns {T} the action's result
 */
export function correlated(correlationId, action) {
  return scoped(correlationId, contextOf(callHeaders), action);
}

/**
 * Runs an action with carried values, such as `{tenant: "acme"}`. What it sends, publishes, calls or submits before its
 * first `await` has them. Callbacks run with the `carried` values of their message or call; after an `await`, pass
 * those here.
 *
 * @template T
 * @param {Record<string, string|undefined>} values they replace those of the same names; `undefined` removes one
 * @param {() => T} action
 * @returns {T} the action's result
 */
export function carrying(values, action) {
  const added = Object.entries(values).map(([name, value]) => [CARRIED + name, value == null ? undefined : String(value)]);
  return scoped(correlation, { ...callHeaders, ...Object.fromEntries(added) }, action);
}

function scoped(correlationId, headers, action) {
  const before = correlation;
  const headersBefore = callHeaders;
  callHeaders = headers;
  correlation = correlationId?.length <= MAX_ID_LENGTH ? correlationId : undefined;
  try {
    return action();
  } finally {
    correlation = before;
    callHeaders = headersBefore;
  }
}

/* `{name}` takes one segment, `{name+}` several, and `{name%}` any text, which is escaped. */
function template(text) {
  const hex = (byte) => `%${byte.toString(16).toUpperCase().padStart(2, "0")}`;
  const encode = (value) =>
    value.replace(/[^\p{L}\p{Nd}_\-:/@+=]/gu, (c) => Array.from(new TextEncoder().encode(c), hex).join("")) || "%";
  return (...values) =>
    text.replace(/\{(\w+)([%+]?)\}/g, (_, name, form) => {
      const value = values.shift()?.toString();
      if (value === undefined) {
        return form === "+" ? "#" : "*";
      }
      if (form === "%") {
        return encode(value);
      }
      if (!(form ? value.split(".") : [value]).every((part) => /^[\p{L}\p{Mn}\p{Mc}\p{Nd}_\-:/@%+=]+$/u.test(part))) {
        throw new MpregError("MPREG-1400", `${name}: '${value}' cannot stand in a topic`, { field: name });
      }
      return value;
    });
}

/** The topics of the node's events: `controlTopics.queueDlq("orders.eu")`. A value that is left out gives a wildcard. */
export const controlTopics = Object.freeze({
  rpcCommandStarted: template("mpreg.rpc.command.{command_id%}.started"),
  rpcCommandProgress: template("mpreg.rpc.command.{command_id%}.progress"),
  rpcCommandCompleted: template("mpreg.rpc.command.{command_id%}.completed"),
  rpcCommandFailed: template("mpreg.rpc.command.{command_id%}.failed"),
  rpcFunctionCompleted: template("mpreg.rpc.function.{function+}.completed"),
  rpcFunctionFailed: template("mpreg.rpc.function.{function+}.failed"),
  rpcLevelStarted: template("mpreg.rpc.level.{level}.started"),
  rpcLevelCompleted: template("mpreg.rpc.level.{level}.completed"),
  rpcDependencyResolved: template("mpreg.rpc.dependency.{from_cmd%}.{to_cmd%}.resolved"),
  queueEnqueued: template("mpreg.queue.{queue_name%}.enqueued"),
  queueProcessing: template("mpreg.queue.{queue_name%}.processing"),
  queueCompleted: template("mpreg.queue.{queue_name%}.completed"),
  queueFailed: template("mpreg.queue.{queue_name%}.failed"),
  queueDlq: template("mpreg.queue.{queue_name%}.dlq"),
  queueBound: template("mpreg.queue.{queue_name%}.bound"),
  queueUnbound: template("mpreg.queue.{queue_name%}.unbound"),
  subscriptionCreated: template("mpreg.pubsub.subscription.{id%}.created"),
  subscriptionDeleted: template("mpreg.pubsub.subscription.{id%}.deleted"),
  subscriptionFailed: template("mpreg.pubsub.subscription.{id%}.failed"),
  cacheInvalidation: template("mpreg.cache.invalidation.{region%}.{key%}"),
  cacheCoordination: template("mpreg.cache.coordination.{operation}.{region%}"),
  cacheGossip: template("mpreg.cache.gossip.{node}"),
  cacheEvents: template("mpreg.cache.events.{region%}.{event}"),
  cacheChanges: template("mpreg.cache.changes.{region%}"),
  cacheAnalytics: template("mpreg.cache.analytics.{metric}.{region%}"),
  cacheFederationSync: template("mpreg.cache.federation.sync.{source}.{target}"),
  clusterJoin: template("mpreg.federation.cluster.{cluster_id}.join"),
  clusterLeave: template("mpreg.federation.cluster.{cluster_id}.leave"),
  clusterSync: template("mpreg.federation.cluster.{cluster_id}.sync"),
  clusterCache: template("mpreg.federation.cluster.{cluster_id}.cache.{region%}"),
  federationForward: template("mpreg.federation.forward.{target_cluster}.#"),
  gossipMembership: template("mpreg.gossip.membership.{change}.{node}"),
  monitoringAlert: template("mpreg.monitoring.alert.{severity}.{type}"),
  securityDenied: template("mpreg.security.denied.{principal%}"),
});

const eventRef = (type, pattern, { field, timeoutMs } = {}) => ({ $event: pattern, type, field, timeoutMs });
const escaped = template("{name%}");
const segment = template("{event}");

/**
 * References, which may stand anywhere in the arguments of a command and make it wait for their value. Those to events take the
 * options `field`, a path into the value, and `timeoutMs`. An event that is left out means any.
 */
export const ref = Object.freeze({
  /** The result of a command, or a part of it: `ref.to("order.lines[0]")`. @param {string} path */
  to: (path) => ({ $ref: path }),
  /** The payload of the first message on a topic pattern. @param {string} pattern @param {EventOptions} [options] */
  event: (pattern, options) => eventRef(undefined, pattern, options),
  /** The payload of a signal to this workflow. @param {string} name @param {EventOptions} [options] */
  signal: (name, { field, timeoutMs } = {}) => ({ $event: name, type: "SIGNAL", field, timeoutMs }),
  /** The payload of a queue's message: `ref.queue("payments", "completed")`. @param {string} queue @param {string} [event] @param {EventOptions} [options] */
  queue: (queue, event, options) => eventRef("QUEUE_MESSAGE", `${escaped(named(queue, "queue"))}.${segment(event)}`, options),
  /** The next value of a cache entry; null if it goes. @param {string} region @param {string} key @param {EventOptions} [options] */
  cache: (region, key, options) =>
    eventRef("CACHE_UPDATE", [named(region, "region"), ...named(key, "key").split(".")].map((part) => escaped(part)).join("."), options),
  /** An event of another cluster: `ref.federation("eu", "join")`. @param {string} cluster @param {string} [event] @param {EventOptions} [options] */
  federation: (cluster, event, options) => eventRef("FEDERATION_SYNC", template("{cluster}.{event}")(named(cluster, "cluster"), event), options),
});

/**
 * Returns commands of which each follows the one before it.
 *
 * @param {...(Command | Command[])} commands
 * @returns {Command[]}
 */
export function inOrder(...commands) {
  return commands
    .flat()
    .map((command, index, all) => (index === 0 ? command : { ...command, follows: [].concat(command.follows ?? [], all[index - 1].name) }));
}

/**
 * @typedef {object} Options
 * @property {string} [client] the name of the application, for the node
 * @property {"0.2"|"0.3"|"0.4"|"0.5"|"0.6"} [compatibility] the release that the program was written for; "0.4" unless set. It sets the
 *   defaults of the next eleven options, see docs/reference/editions.md
 * @property {boolean} [namesYield] whether a persistent name stops refusing publishers after a day without a subscriber
 * @property {boolean} [oneEventEach] whether consecutive steps that wait for the same pattern need an event each
 * @property {boolean} [strictIds] whether a workflow is refused while an absent node may have its id
 * @property {boolean} [stepTimeouts] whether a workflow's `timeoutMs` limits each step, and not all together
 * @property {boolean} [undoOnPurpose] whether a step that fails without a refusal is tried again and then waits for an operator
 * @property {boolean} [keepResults] whether a workflow's result stays for its whole time, however many others end
 * @property {boolean} [noDeadSteps] whether a workflow is refused if a step needs conditions that exclude each other
 * @property {boolean} [typedReferences] whether the arguments of `invoke` are always data
 * @property {boolean} [longRetries] whether a message that a consumer, persistent subscriber or function by topic rejects gets 20 tries over a day
 * @property {boolean} [setAside] whether a message that a persistent subscriber keeps rejecting becomes a dead letter before the name is full
 * @property {boolean} [privateFunctions] whether a secured node lets only this user call a function that is not `exported`
 * @property {number} [timeoutMs] the request timeout; 30 000 unless set
 * @property {number} [patienceMs] the time that a request waits for a connection; 10 000 unless set
 * @property {number} [heartbeatMs] the time between two pings; 20 000 unless set
 * @property {number} [firstRetryMs] the wait before the first new attempt to connect; 200 unless set
 * @property {number} [longestRetryMs] the longest such wait; 10 000 unless set
 * @property {number} [openRequests] the limit of requests in flight; 10 000 unless set
 * @property {string} [user] the login at a secured node, with `password`
 * @property {string} [password]
 * @property {string | (() => string | Promise<string>)} [token] a bearer token in place of these, or a function that gives the current one
 * @property {() => Promise<string>} [ticket] gets a ticket for each connection, where the node is secured: {@link ticket}
 * @property {new (url: string, protocols: string[]) => object} [WebSocket] the WebSocket to use, where there is no global one
 * @property {(text: string) => any} [parse] reads a frame; `JSON.parse` unless set, which rounds numbers of more than 15 digits
 */

/**
 * @typedef {object} Message
 * @property {string} subscription
 * @property {string} topic
 * @property {any} payload
 * @property {Record<string, string>} headers
 * @property {Record<string, string>} carried the carried values among the headers, by their names
 * @property {string} messageId
 * @property {string} timestamp ISO-8601
 * @property {boolean} replayed whether it came from the backlog
 */

/**
 * @typedef {object} Delivery
 * @property {string} queue
 * @property {string} messageId
 * @property {string|null} topic
 * @property {any} payload
 * @property {Record<string, string>} headers
 * @property {Record<string, string>} carried the carried values among the headers, by their names
 * @property {number} attempt 1 for the first one
 * @property {boolean} redelivered whether a consumer may have had the message before
 * @property {string} timestamp
 * @property {number} [offset] its place in a stream
 * @property {number} [epoch] in a stream, a number that changes when the group is moved: a repeat within one epoch is a redelivery
 * @property {number} missed the messages of a stream that the group has lost since its last delivery; 0 if none
 * @property {() => Promise<boolean>} ack acknowledges it; false if it was settled before
 * @property {(refusal?: {action?: "REQUEUE"|"DELAY"|"DEAD_LETTER"|"RELEASE", delayMs?: number, reason?: string,
 *   exception?: {type: string, stack: string}}) => Promise<any>} nack rejects it
 * @property {(ms: number) => Promise<any>} extend allows more time
 */

/**
 * @typedef {object} PullConsumer
 * @property {string} id
 * @property {(options?: {max?: number, waitMs?: number, signal?: AbortSignal}) => Promise<Delivery[]>} take resolves as soon as
 *   there is a message, with up to `max` (1 unless set); empty if the node had none within `waitMs` (0 unless set). One at a time
 * @property {Promise<MpregError|null>} ended as for `consume`
 * @property {boolean} truncated as for `consume`
 * @property {() => Promise<boolean>} close rejects an open take with MPREG-1005
 */

/**
 * A consumer group, one of your persistent names, or a function that topics call.
 *
 * @typedef {{queue: string, group?: string} | {durable: string} | {function: string}} DurableReceiver
 */

/**
 * A place in a stream. One outside the retained messages becomes the nearest, and the result has `adjusted: true`.
 *
 * @typedef {"FIRST" | "NEXT" | {offset: number} | {time: Date | string | number}} Position
 */

/**
 * @typedef {object} StreamPage
 * @property {{offset: number, messageId: string, topic?: string, payload: any, headers: Record<string, string>, timestamp: string}[]} messages
 * @property {number} next the offset at which the following page begins
 * @property {boolean} adjusted
 */

/** @typedef {{field?: string, timeoutMs?: number}} EventOptions */

/**
 * One call within a request. `rpc.call` in docs/reference/wire.md lists its other fields.
 *
 * @typedef {object} Command
 * @property {string} name unique in its request
 * @property {string} function
 * @property {any[]} [args] may hold references at any depth: {@link ref}
 * @property {Record<string, any>} [kwargs]
 * @property {string[]} [follows] the commands that must succeed first, besides those that its arguments refer to
 * @property {number} [delayMs] the time that it waits after all its commands and events
 * @property {Date | string} [notBefore] the earliest time of its start
 * @property {{attempts: number, backoffMs?: number, on?: string[]}} [retry] its tries, the first included; `on` names types or codes
 * @property {object | object[]} [when] a workflow skips it unless an earlier result fits: `{field: "check.risk", less: 3}`
 * @property {{function: string, args?: any[], kwargs?: Record<string, any>}} [compensate] undoes it if its submitted request fails
 */

/** @typedef {"WAITING"|"RUNNING"|"COMPENSATING"|"SUCCEEDED"|"FAILED"|"COMPENSATED"|"CANCELLED"} WorkflowState */

/**
 * @typedef {object} Result
 * @property {string} requestId
 * @property {WorkflowState} state
 * @property {Record<string, any>} results the values of the commands that no other depends on
 * @property {Record<string, {status: string, value?: any, error?: {code: string, message: string, type?: string, refusal?: boolean}}>} outcomes
 * @property {Result["outcomes"]} [compensations]
 * @property {number} successRate
 */

/**
 * @typedef {object} WorkflowInfo
 * @property {string} requestId
 * @property {WorkflowState} state
 * @property {boolean} stuck whether it needs an operator
 * @property {string[]} functions
 * @property {string} owner
 * @property {string} node
 * @property {string} submittedAt
 * @property {string} [endedAt]
 */

/** @typedef {{number: number, round: number, begunAt: string, stepCount: number, steps: string[], planningStep?: string}} WorkflowStage */

/**
 * @typedef {object} WorkflowStages
 * @property {WorkflowStage[]} trail up to ten stages before the present one, oldest first
 * @property {WorkflowStage} present
 * @property {string} [parent] the id of the workflow whose child it is
 * @property {{step: string, requestId: string}[]} children those of the present round
 * @property {boolean} roundIsFinal whether no step of the present round is undone any more
 */

/** @typedef {{function: string, state: string, failures: number, stuck: boolean, error?: string, dueAt?: string}} StepCall */

/** @typedef {{name: string, level: number, dependsOn: string[], awaits: string[], call: StepCall, compensation?: StepCall}} Step */

/**
 * @typedef {object} Invocation
 * @property {any[]} args
 * @property {Record<string, any>} kwargs
 * @property {string} function
 * @property {string} version
 * @property {string} command
 * @property {string} requestId
 * @property {string} idempotencyKey
 * @property {string} [principal] the authenticated caller
 * @property {string[]} [roles] the caller's roles
 * @property {Record<string, string>} [headers] the call's context; give it to what you publish after an `await`
 * @property {Record<string, string>} carried the carried values among the headers, by their names
 * @property {number} deadlineMs the remaining time on arrival
 * @property {AbortSignal} signal aborted when the caller gives up
 * @property {(percent: number, step?: string) => Promise<any>} progress reports progress
 */

/**
 * @typedef {object} WarmUp
 * @property {number} keys the number of distinct keys
 * @property {number} loaded the number of keys loaded
 * @property {number} present the number of keys that already had a value
 * @property {Record<string, any>} failures the error of each key that failed
 */

/**
 * @typedef {object} Registration
 * @property {string} id
 * @property {() => Promise<any>} close ends the registration
 */

/**
 * A whole number of 64 bits: a `number` up to 2^53 - 1, and a `bigint` beyond.
 *
 * @typedef {number | bigint} Long
 */

/**
 * A lock that this client holds and renews.
 *
 * @typedef {object} FencedLock
 * @property {string} name
 * @property {Long} fence rises with every grant, so that a database can refuse a former holder
 * @property {boolean} held reads the clock, so it is right even where timers are late, as in a hidden tab
 * @property {AbortSignal} signal aborted when the lock is lost or closed; its `reason` is an {@link MpregError}
 * @property {() => Promise<boolean>} close releases the lock, and never rejects; false if the node did not confirm a release
 */

/**
 * @typedef {object} LockOptions
 * @property {number} [ttlMs] the time for which the lock outlasts a holder that is gone; 10 000 unless set
 * @property {number} [waitMs] the time to wait for the lock, which may be `Infinity`
 * @property {AbortSignal} [signal] ends the wait
 */

/**
 * @typedef {object} Schedule
 * @property {string} schedule its name
 * @property {string} [cron] five fields, or six with seconds
 * @property {number} [everyMs] an interval, in place of `cron`
 * @property {string} [zone] that of `cron`, such as `Europe/Berlin`; UTC unless set
 * @property {string} [queue] gets one message for each due time
 * @property {string} [topic] in place of `queue`
 * @property {any} [payload]
 * @property {"SKIP"|"ONCE"|"ALL"} [missed] the due times that are sent after an outage; "ONCE" unless set
 * @property {"SKIP"|"ALLOW"} [overlap] for a due time while the previous message is unfinished; "ALLOW" unless set
 */

/** A refusal by the node, or a failure to reach it. */
export class MpregError extends Error {
  /**
   * @param {string} code a stable code such as `MPREG-1404`
   * @param {string} message
   * @param {Record<string, any>} [details]
   */
  constructor(code, message, details = {}) {
    super(`${code}: ${message}`);
    this.name = "MpregError";
    this.code = code;
    this.details = details;
  }
}

/**
 * A function's refusal for a business reason. The function throws it, and {@link Mpreg#invoke} rejects with it. It does not count
 * against the function's health, and is tried again only if `retry.on` names its type.
 */
export class MpregRefusal extends MpregError {
  /**
   * @param {string} type the kind of refusal, such as `CardDeclined`
   * @param {string} [reason]
   */
  constructor(type, reason = type) {
    super(FUNCTION_FAILED, reason, { type, refusal: true });
    this.name = "MpregRefusal";
    this.type = type;
    this.reason = reason;
  }
}

/* The error of `rpc.return`. A class that sets no `name` inherits one, so its own name goes first then. */
function errorOf(failure) {
  if (failure instanceof MpregRefusal) {
    return { message: String(failure.reason), type: String(failure.type), refusal: true };
  }
  const classesOf = (link) => (link === Object.prototype ? [] : [link.constructor.name, ...classesOf(Object.getPrototypeOf(link))]);
  const classes = failure instanceof Error ? classesOf(Object.getPrototypeOf(failure)) : [];
  const name = String(failure?.name ?? "Error");
  const [type, ...supertypes] = (classes.includes(name) ? classes : [name, ...classes]).filter(Boolean);
  return { message: String(failure?.message ?? failure), type, supertypes };
}

/* JSON turns these values into null, and the node would start the command at once. */
function checkTimes(commands) {
  commands.forEach((command, index) => {
    const name = ["delayMs", "notBefore"].find((name) => command?.[name] != null && JSON.stringify(command[name]) === "null");
    if (name) {
      const field = `commands[${index}].${name}`;
      throw new MpregError("MPREG-1400", `${field}: it must be a finite time, is ${command[name]}`, { field });
    }
  });
}

/* Returns the option of a call that a node without workflows would ignore, or take for data. */
function workflowDemandOf({ commands, onEnd }) {
  const hasNewRef = (value) =>
    value instanceof Object &&
    !("$lit" in value) &&
    ("$event" in value ? (value.type ?? value.timeoutMs) != null : Object.values(value).some(hasNewRef));
  const fields = commands.flatMap((command, index) =>
    [
      ...["follows", "delayMs", "notBefore", "retry", "compensate"].filter((name) => command?.[name] != null),
      ...["args", "kwargs"].filter((name) => hasNewRef(command?.[name])),
    ].map((name) => `commands[${index}].${name}`),
  );
  const field = fields[0] ?? (onEnd && "onEnd");
  return field ? { field, feature: "workflows", what: "workflows" } : undefined;
}

/* Returns the first field of a workflow or a search that a node of 0.3.0 would ignore or misread. */
function signalDemandOf({ commands = [], ...options }) {
  const waits = (value) => value instanceof Object && !("$lit" in value) && ("$signal" in value || ("$event" in value && value.type === "SIGNAL") || Object.values(value).some(waits));
  const index = commands.findIndex((command) => command?.when != null || waits([command?.args, command?.kwargs]));
  const field = index >= 0 ? `commands[${index}]` : ["kind", "from", "until"].find((name) => options[name] != null);
  return field ? { field, feature: "signals", what: "signals, kinds and conditions" } : undefined;
}

/* A node of 0.4.0 would ignore the option, and wait for a second event. */
function sharedEventDemandOf({ commands, oneEventEach }) {
  const refers = (value) => value instanceof Object && !("$lit" in value) && ("$event" in value || Object.values(value).some(refers));
  const waits = (command) => command?.after?.length > 0 || refers([command?.args, command?.kwargs]);
  const shares = oneEventEach === false && commands.filter(waits).length > 1;
  const what = "one event that ends several waits, as editions before 0.4 have it";
  return shares ? { field: "oneEventEach", feature: "workflowOptions", what } : undefined;
}

/* Returns the options of an edition. One that the program sets beats its default. */
function editionOf(options) {
  const invalid = (field, choices) => new MpregError("MPREG-2001", `${field} is '${options[field]}'; write ${choices}`, { field });
  const given = String(options.compatibility ?? "").trim() || "0.4";
  const release = /^v?(\d+\.\d+)(\.\d+)?$/i.exec(given)?.[1];
  const column = EDITIONS.indexOf(release === "0.1" ? "0.2" : release);
  if (column < 0) {
    throw invalid("compatibility", `one of ${EDITIONS.join(", ")}${release ? ", or upgrade mpreg.js" : ""}`);
  }
  const chosen = Object.entries(EDITION_OPTIONS).map(([name, defaults]) => [name, options[name] ?? defaults[column]]);
  const wrong = chosen.find(([, value]) => typeof value !== "boolean");
  if (wrong) {
    throw invalid(wrong[0], "true or false, without quotes");
  }
  return Object.fromEntries(chosen);
}

function startsWorkflow(op, fields) {
  return op === "rpc.submit" || (op === "rpc.call" && (fields?.delivery ?? "FIRE_AND_FORGET") !== "FIRE_AND_FORGET");
}

/* Adds the options that differ from edition 0.4 to the request for a workflow, unless it has its own. */
function withEdition(fields, { oneEventEach, strictIds, stepTimeouts, undoOnPurpose, keepResults, noDeadSteps }) {
  return {
    ...(oneEventEach ? {} : { oneEventEach }),
    ...(strictIds ? {} : { strictIds }),
    ...(undoOnPurpose ? { undoOnPurpose } : {}),
    ...(keepResults ? { keepResults } : {}),
    ...(noDeadSteps && fields.commands?.some?.((command) => command?.when) ? { noDeadSteps } : {}),
    ...fields,
    ...(stepTimeouts ? {} : { headers: { ...fields.headers, "mpreg.client.compatibility": "0.2" } }),
  };
}

/* Returns the class and frames of an error, for a dead letter. The node keeps no more of them. */
function exceptionOf(failure) {
  if (!(failure instanceof Error)) {
    return undefined;
  }
  const stack = String(failure.stack ?? "").replace(`: ${failure.message}`, "");
  return { type: failure.constructor.name, stack: stack.slice(0, 4096) };
}

/* Returns the option by which a consumer or a page chooses its messages, if there is one. */
function choiceOf({ selector, keyAffinity, delayed }) {
  return (selector && "selector") || (keyAffinity && "keyAffinity") || (delayed === false && "delayed");
}

/* Headers travel as strings, so one more of them names those that selectors compare as numbers or booleans. */
function typed(headers) {
  const types = new Map();
  const texts = { ...headers };
  for (const [name, value] of Object.entries(headers)) {
    const whole = typeof value === "bigint" || Number.isSafeInteger(value);
    const type = whole ? "long" : { number: "double", boolean: "boolean" }[typeof value];
    if (type) {
      types.set(name.replace(/[%,= ]/g, encodeURIComponent), type);
      texts[name] = String(value);
    }
  }
  if (types.size === 0) {
    return headers;
  }
  const others = (headers[TYPES]?.split(",") ?? []).filter((one) => !types.has(one.trim().split("=")[0]));
  return { ...texts, [TYPES]: [...others, ...Array.from(types, (pair) => pair.join("="))].sort().join(",") };
}

/* Returns the option of a request that needs a feature of the node, if there is one. */
function demandOf(op, fields) {
  if ((op === "subscribe" || op === "rpc.register" || CHOOSING.test(op)) && fields.longRetries) {
    return { field: "longRetries", feature: "retries", what: "the long retries of edition 0.5" };
  }
  if (op === "rpc.signal" && fields.signalId != null) {
    return { field: "signalId", feature: "workflowOptions", what: "the ids of signals" };
  }
  if (op === "rpc.decide") {
    return { field: "decision", feature: "workflowOptions", what: "decisions" };
  }
  if (op === "subscribe" && fields.selector) {
    return { field: "selector", feature: "selectors", what: "selectors" };
  }
  if (op === "subscribe" && fields.shared) {
    return { field: "shared", feature: "shared", what: "shared names" };
  }
  if ((op === "cache.atomic" || op === "cache.structure") && fields.ttlMs != null) {
    return { field: "ttlMs", feature: "atomics", what: "lifetimes in atomic operations" };
  }
  if (op === "cache.region" && (fields.withoutMajority ?? "AUTO") !== "AUTO") {
    return { field: "withoutMajority", feature: "atomics", what: "this setting" };
  }
  if (op === "queue.bind" && fields.selector) {
    return { field: "selector", feature: "copies", what: "selectors of bindings" };
  }
  if (op === "publish" && fields.headers?.["mpreg.copies"] != null) {
    return { field: "mpreg.copies", feature: "copies", what: "options of copies" };
  }
  const choice = CHOOSING.test(op) && choiceOf(fields);
  if (choice) {
    return { field: choice, feature: "pull", what: "this option" };
  }
  const defines = op === "queue.create" || op === "queue.configure";
  // An older node has no limit to remove.
  const limit = defines && ["ratePerSecond", "maxInFlight"].find((name) => (fields[name] ?? 0) !== 0);
  if (limit) {
    return { field: limit, feature: "throttle", what: "limits of deliveries" };
  }
  if (defines && (fields.unusedTimeoutMs ?? 0) !== 0) {
    return { field: "unusedTimeoutMs", feature: "unused", what: "queues that end" };
  }
  const field = defines
    ? ["retainMs", "retainBytes"].find((name) => fields[name] != null)
    : op === "queue.consume" && (fields.from ?? "NEXT") !== "NEXT" && "from";
  return field ? { field, feature: "streams", what: "streams" } : undefined;
}

/* An unset variable must not stand for the default group, or for a wildcard. */
function named(name, field = "group") {
  if (typeof name !== "string") {
    throw new MpregError("MPREG-1400", `${field} must be a string${field === "group" ? '; "" is the default group' : ""}`, { field });
  }
  return name;
}

/**
 * Connects to a node; resolves once the first connection is open.
 *
 * @param {string|URL} [url] `ws://HOST:PORT/mpreg/ws`; the node that this module came from unless given
 * @param {Options} [options]
 * @returns {Promise<Mpreg>}
 */
export async function connect(url, options = {}) {
  const mpreg = new Mpreg(url ?? ownNode(), options);
  try {
    await mpreg.request("ping");
  } catch (failure) {
    mpreg.close();
    throw failure;
  }
  return mpreg;
}

/**
 * Fetches a ticket for the user of this page from the node that served this module. Pass this function as
 * option `ticket`, or `() => ticket({ token })` with the current token.
 *
 * @param {{token?: string}} [options] a bearer token, in place of the browser's own credentials
 * @returns {Promise<string>}
 */
export async function ticket({ token } = {}) {
  return ticketOf(import.meta.url, token && `Bearer ${token}`);
}

/* Returns the HTTP address of a path beside a node's WebSocket or this module. */
function beside(node, path) {
  const url = new URL(path, new URL(node, globalThis.location?.href));
  url.protocol = url.protocol.replace("ws", "http");
  return url;
}

/* Returns the option `ticket` for the login among the options, if there is one. */
function loginOf(node, { user, password, token, ticket }) {
  const given = Object.entries({ user, token, ticket }).filter(([, value]) => value != null);
  if (given.length > 1 || (user == null) !== (password == null)) {
    throw new MpregError("MPREG-2001", "give one login: user with password, or token, or ticket", { field: given[0]?.[0] ?? "user" });
  }
  if (user != null) {
    const pair = String.fromCharCode(...new TextEncoder().encode(`${user}:${password}`));
    return () => ticketOf(node, `Basic ${btoa(pair)}`);
  }
  return token == null ? ticket : async () => ticketOf(node, `Bearer ${typeof token === "function" ? await token() : token}`);
}

async function ticketOf(node, authorization) {
  const shown = authorization ? { credentials: "omit", headers: { Authorization: authorization } } : { credentials: "include" };
  const answer = await fetch(beside(node, "api/ticket"), { method: "POST", signal: AbortSignal.timeout(HELLO_MS), ...shown });
  const body = await answer.json().catch(() => ({}));
  if (!answer.ok || !body.ticket) {
    const code = body.code ?? (answer.status >= 500 ? UNAVAILABLE : NOT_AUTHENTICATED);
    const cause = body.message ?? answer.headers.get("mpreg-refusal") ?? `HTTP ${answer.status}`;
    throw new MpregError(code, `no ticket: ${cause}`);
  }
  return body.ticket;
}

/* Asks a node why it refuses this page, because browsers hide the answer to a handshake. Null if it gives no reason. */
async function refusalOf(node) {
  try {
    const url = beside(node, "access");
    const { code, message } = await (await fetch(url, { credentials: "omit", signal: AbortSignal.timeout(5_000) })).json();
    return isRefusal({ code }) ? new MpregError(code, message) : null;
  } catch {
    return null;
  }
}

function isRefusal(failure) {
  return failure?.code === NOT_AUTHENTICATED || failure?.code === FORBIDDEN;
}

/* Runs an action after a delay of any length, even infinite. Returns a function that cancels it. */
function after(ms, action) {
  let timer;
  const wait = (left) => {
    const part = Math.min(left, MAX_TIMER_MS);
    timer = setTimeout(() => (left > part ? wait(left - part) : action()), part);
  };
  wait(Number(ms));
  return () => clearTimeout(timer);
}

/* Returns a function that gives the milliseconds since this call. The steady clock may stop while a machine sleeps. */
function stopwatch() {
  const [steady, wall] = [performance.now(), Date.now()];
  return () => Math.max(performance.now() - steady, Date.now() - wall);
}

/* Resolves after a delay, or when a signal is aborted. */
function pause(ms, signal) {
  return new Promise((resolve) => {
    const end = () => {
      cancel();
      signal.removeEventListener("abort", end);
      resolve();
    };
    const cancel = after(signal.aborted ? 0 : ms, end);
    signal.addEventListener("abort", end);
  });
}

/* Parses JSON, and makes a bigint of each whole number that a double would round. */
function parseExactly(text) {
  const isLong = (token) => /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token));
  const marked = text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, (token) => (isLong(token) ? `{"$long":"${token}"}` : token));
  return JSON.parse(marked, (_, value) => (typeof value?.$long === "string" && isLong(value.$long) ? BigInt(value.$long) : value));
}

/* Keeps the node from reading an argument, or a part of it, as a reference. */
function quoted(argument) {
  return /"\$(ref|event|lit)":/.test(JSON.stringify(argument)) ? { $lit: argument } : argument;
}

/* The node leaves out the state of a call that has succeeded, and an older node every state. */
function withState(result) {
  result.state ??= Object.values(result.outcomes ?? {}).every(({ status }) => status === "SUCCEEDED") ? "SUCCEEDED" : "FAILED";
  return result;
}

function traceOf(headers) {
  return headers?.traceparent ? { traceparent: headers.traceparent, tracestate: headers.tracestate } : undefined;
}

const carriedHeaders = (headers) => Object.entries(headers ?? {}).filter(([name, value]) => name.startsWith(CARRIED) && value?.trim());

const carriedOf = (headers) => Object.fromEntries(carriedHeaders(headers).map(([name, value]) => [name.slice(CARRIED.length), value]));

/* Returns the headers that a callback hands on, or undefined. */
function contextOf(headers) {
  const carried = carriedHeaders(headers);
  return carried.length > 0 ? { ...traceOf(headers), ...Object.fromEntries(carried) } : traceOf(headers);
}

/* A message without a correlation id uses its message id. */
function correlationOf(message) {
  return message.headers?.correlationId ?? message.messageId;
}

function ownNode() {
  const url = new URL("ws", import.meta.url);
  if (url.protocol === "file:") {
    throw new MpregError("MPREG-2001", "no node has served this module; give connect a URL such as ws://HOST:9080/mpreg/ws", { field: "url" });
  }
  url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
  return url;
}

/**
 * The holder's side of a granted lock. The lease counts from the moment before the last confirmed request was sent, which is
 * earlier than the node's count begins. So the holder learns of a loss before another one can get the lock.
 */
class Lease {
  #name;
  #grant;
  #ttlMs;
  #ask;
  #age;
  #ending = new AbortController();
  #cancelExpiry = () => {};
  #lastFailure = "the node did not answer";
  #released;

  /* `age` is the stopwatch of the request that `grant` answers. */
  constructor(name, grant, ttlMs, age, ask) {
    this.#name = name;
    this.#grant = grant;
    this.#ttlMs = ttlMs;
    this.#age = age;
    this.#ask = ask;
  }

  get id() {
    return this.#grant.lease;
  }

  /* Returns the lock, or null if the lease has ended already. After a wait, only a renewal tells how much of it is left. */
  async begin() {
    if (this.#age() > this.#ttlMs * LEASE_MARGIN && !(await this.#renew())) {
      return null;
    }
    if (!this.#isHeld()) {
      return null;
    }
    this.#keep();
    const isHeld = () => this.#isHeld();
    return {
      name: this.#name,
      fence: this.#grant.fence,
      signal: this.#ending.signal,
      get held() {
        return isHeld();
      },
      close: () => this.release(),
    };
  }

  /* Tells the holder, and stops renewing. The lock is not released, because the holder may need time to stop. */
  end(code, why) {
    this.#cancelExpiry();
    this.#ending.abort(new MpregError(code, `lock '${this.#name}' is no longer held: ${why}`, { lock: this.#name }));
  }

  /* A release that fails leaves the lease to end with its time. */
  release() {
    this.end(CONFLICT, "it was closed");
    this.#released ??= this.#ask("lock.release").then(
      (reply) => reply.released,
      () => false,
    );
    return this.#released;
  }

  #left() {
    return this.#ttlMs * (1 - LEASE_MARGIN) - this.#age();
  }

  #isHeld() {
    if (this.#left() <= 0) {
      this.end(TIMED_OUT, `its lease was not renewed in time: ${this.#lastFailure}`);
    }
    return !this.#ending.signal.aborted;
  }

  #watch() {
    this.#cancelExpiry();
    if (this.#isHeld()) {
      this.#cancelExpiry = after(Math.ceil(this.#left()), () => this.#watch());
    }
  }

  async #renew() {
    const age = stopwatch();
    const { held } = await this.#ask("lock.renew");
    if (held) {
      this.#age = age;
    }
    return held;
  }

  async #keep() {
    let least = 0;
    for (;;) {
      this.#watch();
      await pause(Math.max(least, this.#ttlMs / 3 - this.#age()), this.#ending.signal);
      if (!this.#isHeld()) {
        return;
      }
      try {
        least = 0;
        if (!(await this.#renew())) {
          this.end(CONFLICT, "it was revoked, or its lease has ended");
        }
      } catch (failure) {
        this.#lastFailure = failure.message;
        least = Math.min(LOCK_RETRY_MS, this.#ttlMs * LEASE_MARGIN);
      }
    }
  }
}

/** A client of one node. Make it with {@link connect}. */
export class Mpreg {
  #url;
  #options;
  #socket = null;
  #state = "connecting";
  /** Whether the node of this connection stops, and whether {@link BOUND} operations still go to it. */
  #leaving = false;
  #finishing = false;
  #ids = 0;
  #attempts = 0;
  /** Consecutive handshakes that the node has refused. */
  #refusals = 0;
  #missed = 0;
  #heard = false;
  #retry = () => {};
  #heartbeat = () => {};
  /** The reason for having no connection. */
  #lastFailure = "it has not answered yet";
  /** The node's frame limit, in bytes. */
  #frameBytes = Infinity;
  /** Those of {@link FEATURES} that the node of this connection has. */
  #nodeVersion = "";
  #features = [];
  /** Encoded requests, sent when the current task ends. */
  #outgoing = [];
  /** Requests by id; those that were sent have `sent`. */
  #requests = new Map();
  /** The registrations that are restored on each connection, by kind and id. */
  #subscriptions = new Map();
  #temporaries = new Map();
  #consumers = new Map();
  #functions = new Map();
  /** Functions by their provider id on the current connection. */
  #providers = new Map();
  #running = new Map();
  /** The mark of each subscription's next message. */
  #marks = new Map();
  /** By durable name: the promise that its callbacks have ended, and the latest acknowledgement that has no reply yet. */
  #handling = new Map();
  #acks = new Map();
  /** By durable name: the last mark that the node has taken back behind a rejected message. */
  #takenBack = new Map();
  /** The leases whose release has no reply yet, and the controllers that end the waits for locks and the campaigns. */
  #leases = new Set();
  #contenders = new Set();
  #listeners = new Set();

  constructor(url, options) {
    this.#url = String(url);
    this.#options = {
      timeoutMs: 30_000,
      patienceMs: 10_000,
      heartbeatMs: 20_000,
      firstRetryMs: 200,
      longestRetryMs: 10_000,
      openRequests: 10_000,
      WebSocket: globalThis.WebSocket,
      parse: JSON.parse,
      ...options,
      ...editionOf(options ?? {}),
      ticket: loginOf(this.#url, options ?? {}),
    };
    if (!this.#options.WebSocket) {
      throw new MpregError(UNAVAILABLE, "there is no WebSocket here; use Node.js 22, or give one in the options, such as that of the package ws");
    }
    this.#open();
  }

  /** `connecting`, `connected` or `closed`. */
  get state() {
    return this.#state;
  }

  /**
   * Notifies a listener of every later change of state.
   *
   * @param {(state: string) => void} listener
   * @returns {() => void} removes the listener
   */
  onState(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Ends the connection and everything that was registered through it, and releases its locks. */
  close() {
    if (this.#state === "closed") {
      return;
    }
    const isOpen = this.#state === "connected" || this.#leaving;
    this.#change("closed");
    this.#retry();
    this.#stopHeartbeat();
    for (const contender of this.#contenders) {
      contender.abort(new MpregError(UNAVAILABLE, "the client is closed"));
    }
    for (const lease of this.#leases) {
      lease.end(UNAVAILABLE, "the client is closed");
      if (isOpen) {
        this.#socket?.send(JSON.stringify({ op: "lock.release", id: (++this.#ids).toString(36), lease: lease.id }));
      }
    }
    for (const [durable, { mark }] of this.#acks) {
      this.#socket?.send(JSON.stringify({ op: "subscription.ack", id: (++this.#ids).toString(36), durable, mark }));
    }
    this.#socket?.close(1000, "");
    this.#socket = null;
    this.#failAll(() => true, "the client is closed");
    this.#abortAll();
    for (const subscription of [...this.#subscriptions.values()]) {
      this.#endSubscription(subscription, null);
    }
    for (const one of [...this.#consumers.values(), ...this.#temporaries.values()]) {
      one.resolve(null);
    }
    for (const kept of [this.#subscriptions, this.#temporaries, this.#consumers, this.#functions, this.#leases]) {
      kept.clear();
    }
  }

  /**
   * Sends any operation of the protocol.
   *
   * @param {string} op
   * @param {Record<string, any>} [fields]
   * @param {{timeoutMs?: number}} [options]
   * @returns {Promise<any>} the fields of the reply
   */
  request(op, fields = {}, options = {}) {
    return this.#request(op, fields, options);
  }

  /* `placed` is called synchronously on success, before any frame that follows the reply. */
  #request(op, fields, options, placed) {
    if (this.#state === "closed") {
      return Promise.reject(new MpregError(UNAVAILABLE, "the client is closed"));
    }
    if (this.#requests.size >= this.#options.openRequests) {
      return Promise.reject(new MpregError("MPREG-1429", "too many open requests of this client"));
    }
    return this.#ask(op, fields, options.timeoutMs ?? this.#options.timeoutMs, false, placed);
  }

  // ---- topics

  /**
   * Publishes a value. With a `guarantee` other than `FIRE_AND_FORGET` it resolves when every bound queue and persistent
   * durable name has the message on stable storage, and names them.
   *
   * @param {string} topic
   * @param {any} [payload]
   * @param {{headers?: Record<string, string|number|bigint|boolean>, messageId?: string, correlationId?: string, guarantee?: string,
   *   priority?: string, ttlMs?: number, requiredAcks?: number}} [options]
   * @returns {Promise<{messageId: string, correlationId: string, matched: number, queues?: string[], durables?: string[],
   *   duplicate?: boolean}>}
   */
  publish(topic, payload = null, options = {}) {
    return this.request("publish", { ...options, topic, payload });
  }

  /**
   * Subscribes to patterns. `ended` resolves when the subscription ends: with null if you ended or replaced it, with an
   * {@link MpregError} if the node did: its policy is DISCONNECT and its callback too slow (`MPREG-1429`), another one has
   * taken its durable name or an operator has disconnected it (`MPREG-1409`), or the queue of its persistent name was deleted
   * (`MPREG-1404`). It is not restored then. `truncated` says that the replay of `backlogSeconds` or `sinceMessageId`, or the
   * one after a reconnection, may lack messages.
   *
   * A guaranteed message of a persistent name is done when the callback has returned and its promise, if any, has settled.
   * Otherwise the name's next subscriber gets it again. With `shared`, the subscribers under the name get each message once
   * among them; that is refused if the node is too old for it.
   *
   * @param {string|string[]} patterns
   * @param {(message: Message) => void} callback
   * @param {{subscription?: string, group?: string, backlogSeconds?: number, sinceMessageId?: string,
   *   filter?: Record<string, string>, credit?: number, onSlow?: string, keyHeader?: string, durable?: string,
   *   persistent?: boolean, shared?: boolean, selector?: string}} [options]
   * @returns {Promise<Registration & {replayed: number, truncated: boolean, request: (n: number) => Promise<any>,
   *   ended: Promise<MpregError|null>}>}
   */
  async subscribe(patterns, callback, options = {}) {
    const id = options.subscription ?? this.#name("s");
    const before = this.#subscriptions.get(id);
    const subscription = {
      callback,
      last: null,
      over: false,
      former: before,
      // The tag identifies this subscription: the end of an earlier one with this id may be in flight.
      fields: { ...options, subscription: id, patterns: [].concat(patterns), tag: this.#name("t") },
    };
    if (options.persistent) {
      Object.assign(subscription.fields, { acks: true, continues: before !== undefined });
      if (this.#options.namesYield) {
        subscription.fields.yields ??= true;
      }
      if (this.#options.longRetries) {
        subscription.fields.longRetries ??= true;
      }
      if (this.#options.setAside && subscription.fields.longRetries) {
        subscription.fields.setAside ??= true;
      }
    }
    this.#sendAcks(); // the node takes back what is not acknowledged when the request arrives
    const ended = new Promise((resolve) => (subscription.resolve = resolve));
    this.#subscriptions.set(id, subscription);
    let reply;
    try {
      const placed = () => (subscription.former = undefined);
      reply = await this.#request("subscribe", subscription.fields, {}, placed);
    } catch (failure) {
      this.#putBack(this.#subscriptions, id, subscription, before?.over ? undefined : before);
      if (failure.code === TIMED_OUT && !this.#subscriptions.has(id)) {
        // The node may yet make the subscription, which would hold its name without a callback.
        this.#unregister("unsubscribe", { subscription: id }).catch(() => {});
      }
      throw failure;
    }
    this.#endSubscription(before, null);
    return {
      id,
      ended,
      replayed: reply.replayed,
      get truncated() {
        return reply.truncated === true || subscription.truncated === true;
      },
      request: (n) => this.request("credit", { subscription: id, n }),
      close: async () => {
        if (this.#subscriptions.get(id) !== subscription) {
          return false;
        }
        this.#endSubscription(subscription, null);
        return this.#unregister("unsubscribe", { subscription: id });
      },
    };
  }

  /**
   * Returns the newest message of each matching topic.
   *
   * @param {string} pattern
   * @param {{limit?: number}} [options]
   * @returns {Promise<Message[]>}
   */
  async latest(pattern, options = {}) {
    return (await this.request("latest", { ...options, pattern })).messages;
  }

  // ---- calls

  /**
   * Runs a graph of calls. A {@link ref} among the arguments stands for the result of another command, or for an event.
   *
   * @param {Array<Command & Record<string, any>>} commands
   * @param {{timeoutMs?: number, requestId?: string, correlationId?: string, intermediate?: boolean, summary?: boolean,
   *   progress?: boolean | {topic?: string, everyMs?: number, metadata?: object}, headers?: Record<string, string>,
   *   cacheable?: boolean, priority?: string, deadline?: string, delivery?: string}} [options]
   * @returns {Promise<Result>}
   */
  async call(commands, options = {}) {
    const limit = Number(options.timeoutMs ?? 30_000);
    return withState(await this.request("rpc.call", { ...options, commands }, { timeoutMs: limit + 5_000 }));
  }

  /**
   * Calls one function; rejects if it does not succeed, with the type of its failure in `details.type`, or with an
   * {@link MpregRefusal}. The arguments are data, even if they look like references.
   *
   * @param {string} name
   * @param {...any} args
   * @returns {Promise<any>} its value
   */
  async invoke(name, ...args) {
    const reply = await this.call([{ name: "call", function: name, args: this.#options.typedReferences ? args.map(quoted) : args }]);
    const outcome = reply.outcomes.call;
    if (outcome.status !== "SUCCEEDED") {
      const { code = FUNCTION_FAILED, message = outcome.status, type, refusal } = outcome.error ?? {};
      throw refusal ? new MpregRefusal(type ?? "", message) : new MpregError(code, message, type ? { type } : {});
    }
    return reply.results.call;
  }

  /**
   * Cancels a running request.
   *
   * @param {string} requestId
   * @returns {Promise<boolean>}
   */
  async cancel(requestId) {
    return (await this.request("rpc.cancel", { requestId })).cancelled;
  }

  /**
   * Provides a function. The handler returns the value, or a promise of it. An exception fails the
   * command, and its classes are the types for `retry.on`. An {@link MpregRefusal} refuses the call.
   *
   * @param {string} name
   * @param {(invocation: Invocation) => any} handler
   * @param {{version?: string, functionId?: string, resources?: string[], tags?: string[], idempotent?: boolean,
   *   concurrency?: number, description?: string, topics?: string[], publishTo?: string, exported?: boolean}} [options] `exported`
   *   lets other users call it, see {@link Options.privateFunctions}
   * @returns {Promise<Registration>}
   */
  async register(name, handler, { exported, ...options } = {}) {
    const key = `${name}\n${options.version ?? "1"}`;
    if (this.#functions.has(key)) {
      throw new MpregError(CONFLICT, `this client provides '${name}' at that version already`);
    }
    const provided = { handler, provider: null, fields: { ...options, function: name } };
    if (this.#options.privateFunctions && !exported) {
      provided.fields.private = true;
    }
    this.#functions.set(key, provided);
    try {
      await this.#request("rpc.register", provided.fields, {}, (reply) => this.#placed(provided, reply));
    } catch (failure) {
      this.#functions.delete(key);
      throw failure;
    }
    return {
      id: provided.provider,
      close: async () => {
        if (this.#functions.get(key) !== provided) {
          return false;
        }
        this.#functions.delete(key);
        this.#providers.delete(provided.provider);
        await this.#unregister("rpc.unregister", { provider: provided.provider });
        return true;
      },
    };
  }

  // ---- workflows

  /**
   * Submits a request that outlives this client and the node; resolves when it is on stable storage. The same request under the
   * same `requestId` runs once, so choose one if you may have to repeat this.
   *
   * @param {Array<Command & Record<string, any>>} commands see {@link inOrder}
   * @param {{requestId?: string, kind?: string, onEnd?: {queue: string} | {topic: string}, deadline?: Date | string, timeoutMs?: number,
   *   [more: string]: any}} [options] `onEnd` gets the result once; `timeoutMs` bounds each call, and `deadline` the whole
   * @returns {Promise<string>} its id
   */
  async submit(commands, options = {}) {
    return (await this.request("rpc.submit", { ...options, commands })).requestId;
  }

  /**
   * A submitted request.
   *
   * @param {string} requestId
   */
  workflow(requestId) {
    const ask = (op, fields = {}) => this.request(`rpc.${op}`, { ...fields, requestId });
    return {
      /** @returns {Promise<WorkflowInfo & {correlationId: string, reason: string, steps: Step[]} | undefined>} undefined if it is unknown */
      status: async () => (await ask("status")).workflow,
      /** @returns {Promise<WorkflowStages | undefined>} undefined if it is unknown; needs a node of 0.6.0 */
      stages: async () => (await ask("stages")).stages,
      /** @returns {Promise<Result | undefined>} undefined until it has ended, and if it is unknown */
      result: async () => {
        const reply = await ask("result");
        return reply.found ? withState(reply) : undefined;
      },
      /**
       * Ends one wait for a signal, or keeps the signal until the workflow exists.
       *
       * @param {string} signal
       * @param {any} [payload]
       * @param {{signalId?: string}} [options] a repetition with the same `signalId` succeeds and does nothing
       * @returns {Promise<boolean>} whether a wait has taken it
       */
      signal: async (signal, payload = null, { signalId } = {}) => (await ask("signal", { signal, payload, signalId })).delivered,
      /** Makes the calls now that wait for their next try. @returns {Promise<boolean>} whether there were any */
      retry: async () => (await ask("retry")).retried,
      /**
       * Goes on without a step that waits, which then has the value null. While the workflow compensates, gives up the
       * step's compensation.
       *
       * @param {string} command
       * @returns {Promise<boolean>} false if the workflow is not open
       */
      skip: async (command) => (await ask("skip", { command })).skipped,
      /**
       * Gives a verdict on a step or its compensation, or edits its arguments.
       *
       * @param {"TRY_NOW"|"EDIT"|"DONE"|"NOT_DONE"|"SKIP"} decision
       * @param {{step?: string, compensation?: boolean, payload?: any, args?: any[], setArgs?: Record<string, any>}} [fields] `payload`
       *   is the value of a step that is done; `args` replaces all positional arguments, and `setArgs` single ones by name or position
       * @returns {Promise<boolean>} false if the workflow is not open, or has nothing to try now
       */
      decide: async (decision, fields = {}) => (await ask("decide", { ...fields, decision })).decided,
      /** Starts no further step, and runs the compensations that are due. @returns {Promise<boolean>} false if it is not open */
      cancel: () => this.cancel(requestId),
    };
  }

  /**
   * Returns a page of the cluster's submitted requests, newest first. `next` is the `cursor` of the following page, and `missing`
   * names the nodes and queues that have not answered.
   *
   * @param {{state?: WorkflowState, stuck?: boolean, kind?: string, from?: Date | string, until?: Date | string, limit?: number,
   *   cursor?: string, carried?: Record<string, string>}} [options] the times are those of the submission; a workflow must
   *   have all `carried` values
   * @returns {Promise<{workflows: WorkflowInfo[], next?: string, counts: Record<string, number>, stuck: number, missing: string[]}>}
   */
  async workflows(options = {}) {
    const page = await this.request("rpc.workflows", options);
    if (Object.keys(options.carried ?? {}).length > 0 && /^0\.[1-5]\./.test(this.#nodeVersion)) {
      throw new MpregError("MPREG-1400", "carried: the node is too old to select by value; upgrade the node", { field: "carried" });
    }
    return page;
  }

  // ---- queues

  /**
   * Creates a queue; false if it exists already. Either of the settings `retainMs` and `retainBytes` makes it a stream.
   * `ratePerSecond` and `maxInFlight` limit its deliveries over all consumers. With `unusedTimeoutMs` it is deleted
   * once it has had no consumer for that time.
   *
   * @param {string} queue
   * @param {{ratePerSecond?: number, maxInFlight?: number} & Record<string, any>} [settings] see `queue.create`
   * @returns {Promise<boolean>}
   */
  async createQueue(queue, settings = {}) {
    return (await this.request("queue.create", { ...settings, queue })).created;
  }

  /**
   * Creates a queue in memory that only this client consumes from, and to which everybody who knows its name may send. It
   * survives a reconnection to the same node within 30 s. `ended` resolves when it ends: with null if you closed it, else with
   * an error.
   *
   * @param {"FIFO"|"PRIORITY"} [type]
   * @returns {Promise<Registration & {name: string, ended: Promise<MpregError|null>}>}
   */
  async createTemporaryQueue(type = "FIFO") {
    const temporary = { fields: {}, closed: false, resolve: (_failure) => {} };
    const ended = new Promise((resolve) => (temporary.resolve = resolve));
    const { queue: name } = await this.#request("temporary.create", { type }, {}, ({ queue, key }) => {
      temporary.fields = { queue, key };
      this.#temporaries.set(queue, temporary);
    });
    const close = async () => {
      if (temporary.closed || !this.#temporaries.has(name)) {
        return false;
      }
      temporary.closed = true;
      // Without a connection it stays listed, so that the next one resumes and deletes it.
      if (this.#state === "connected") {
        await this.#deleteTemporary(name);
      }
      temporary.resolve(null);
      return true;
    };
    return { id: name, name, ended, close };
  }

  /**
   * Binds a queue to topic patterns, or replaces the options of their bindings.
   *
   * @param {string} queue
   * @param {string[]} patterns
   * @param {{selector?: string, all?: boolean} & Record<string, any>} [options] see `queue.bind`
   * @returns {Promise<void>}
   */
  async bind(queue, patterns, options = {}) {
    await this.request("queue.bind", { ...options, queue, patterns });
  }

  /**
   * Sends to a queue; resolves when the message is as safe as the queue's durability says.
   *
   * @param {string} queue
   * @param {any} payload
   * @param {Record<string, any>} [options] see `queue.send`
   * @returns {Promise<{messageId: string, duplicate: boolean, durability: string, offset?: number}>} with `offset` for a stream
   */
  send(queue, payload = null, options = {}) {
    return this.request("queue.send", { ...options, queue, payload });
  }

  /**
   * Sends to the queues that are bound to a topic.
   *
   * @param {string} topic
   * @param {any} payload
   * @param {Record<string, any>} [options] see `queue.sendVia`
   * @returns {Promise<{messageId: string, queues: string[], matchedPatterns: string[], strategy: string}>}
   */
  sendVia(topic, payload = null, options = {}) {
    return this.request("queue.sendVia", { ...options, topic, payload });
  }

  /**
   * Consumes from a queue. Each delivery is to be settled by `ack` or `nack`, unless `autoAck` is set; one whose callback
   * throws is rejected. A closed consumer may still settle its deliveries. `ended` resolves when the consumer ends: with null
   * if you closed or replaced it, with an error if its queue was deleted. In a stream, `from` is where a new group begins,
   * `"NEXT"` unless set, and `start` is where the group stood. `truncated` says that the group may lack messages, because it had
   * expired or was a full orphan, also during a reconnection; `declare` prevents that.
   *
   * @param {string} queue
   * @param {(delivery: Delivery) => any} callback
   * @param {{consumer?: string, group?: string, prefetch?: number, autoAck?: boolean, from?: Position, selector?: string,
   *   keyAffinity?: boolean, longRetries?: boolean}} [options]
   * @returns {Promise<Registration & {request: (n: number) => Promise<any>, ended: Promise<MpregError|null>,
   *   truncated: boolean, start?: {offset: number, adjusted: boolean}}>}
   */
  consume(queue, callback, options = {}) {
    return this.#consume({ op: "queue.consume", callback }, queue, options);
  }

  async #consume(consumer, queue, options) {
    const id = options.consumer ?? this.#name("k");
    consumer.fields = { ...options, queue, consumer: id };
    const ended = new Promise((resolve) => (consumer.resolve = resolve));
    const before = this.#consumers.get(id);
    this.#consumers.set(id, consumer);
    let reply;
    try {
      reply = await this.request(consumer.op, consumer.fields);
    } catch (failure) {
      this.#putBack(this.#consumers, id, consumer, before);
      throw failure;
    }
    before?.resolve(null);
    this.#noteGap(consumer, reply);
    return {
      id,
      ended,
      get truncated() {
        return consumer.truncated === true;
      },
      start: reply.offset === undefined ? undefined : { offset: reply.offset, adjusted: reply.adjusted },
      request: (n) => this.request("credit", { consumer: id, n }),
      close: async () => {
        if (this.#consumers.get(id) !== consumer) {
          return false;
        }
        this.#consumers.delete(id);
        await this.#unregister("queue.cancel", { consumer: id });
        consumer.resolve(null);
        return true;
      },
    };
  }

  /* `take` and most callers never look at the flag. */
  #noteGap(consumer, reply) {
    if (reply.truncated) {
      consumer.truncated = true;
      console.warn(`MPREG: a group of queue '${consumer.fields.queue}' may have missed messages; declare it`);
    }
  }

  /**
   * Declares a receiver, so that it never expires and is no orphan. A missing group is created; a name or function must have
   * been registered. The declaration belongs to your user, and outlasts this client.
   *
   * @param {DurableReceiver} receiver
   */
  async declare(receiver) {
    await this.request("declaration.put", receiver);
  }

  /**
   * Ends your declaration. The receiver becomes an orphan, unless somebody else declares it.
   *
   * @param {DurableReceiver} receiver
   * @returns {Promise<boolean>} whether you had declared it
   */
  async undeclare(receiver) {
    return (await this.request("declaration.remove", receiver)).removed;
  }

  /**
   * Starts a consumer that gets messages only while it takes them. An open take goes on after a reconnection.
   *
   * @param {string} queue
   * @param {{consumer?: string, group?: string, autoAck?: boolean, exclusive?: boolean, from?: Position, selector?: string,
   *   keyAffinity?: boolean}} [options]
   * @returns {Promise<PullConsumer>}
   */
  async openPull(queue, options = {}) {
    const consumer = { op: "queue.pull", autoAck: options.autoAck };
    consumer.callback = (delivery) => (consumer.round ? consumer.round.arrived.push(delivery) : this.#releaseDelivery(delivery));
    // The client acknowledges, so that an aborted take loses no message.
    const { id, ended, close } = await this.#consume(consumer, queue, { ...options, autoAck: undefined });
    ended.then((failure) => {
      consumer.over = failure ?? new MpregError("MPREG-1005", `pull consumer '${id}' is closed`);
      consumer.round?.end(null);
    });
    return {
      id,
      ended,
      close,
      get truncated() {
        return consumer.truncated === true;
      },
      take: (terms) => this.#take(consumer, terms),
    };
  }

  /**
   * Takes one message, with a pull consumer that ends afterwards. The delivery is to be settled.
   *
   * @param {string} queue
   * @param {{waitMs?: number, signal?: AbortSignal, group?: string, selector?: string}} [options]
   * @returns {Promise<Delivery|undefined>}
   */
  async take(queue, { waitMs, signal, ...options } = {}) {
    const consumer = await this.openPull(queue, options);
    try {
      return (await consumer.take({ waitMs, signal }))[0];
    } finally {
      await consumer.close();
    }
  }

  async #take(consumer, { max = 1, waitMs = 0, signal } = {}) {
    if (consumer.taking) {
      throw new MpregError(CONFLICT, `pull consumer '${consumer.fields.consumer}' has an open take; wait for it`);
    }
    const deadline = performance.now() + waitMs;
    consumer.taking = true;
    try {
      for (let left = waitMs; ; left = Math.max(0, Math.ceil(deadline - performance.now()))) {
        signal?.throwIfAborted();
        if (consumer.over) {
          throw consumer.over;
        }
        const taken = await this.#takeOnce(consumer, max, left, signal);
        if (taken) {
          return taken;
        }
      }
    } finally {
      consumer.taking = false;
    }
  }

  /* Null if the take was aborted, or its consumer or connection has ended. */
  async #takeOnce(consumer, max, waitMs, signal) {
    const named = { consumer: consumer.fields.consumer, take: ++this.#ids };
    const round = { take: named.take, arrived: [], begun: false };
    const ended = new Promise((resolve) => (round.end = resolve));
    const withdraw = () => this.request("queue.withdraw", named).catch(() => {});
    consumer.round = round;
    try {
      const begun = this.#request("queue.take", { ...named, max, waitMs }, {}, () => (round.begun = true));
      signal?.addEventListener("abort", withdraw);
      await begun;
      const end = await ended;
      if (end?.code) {
        throw new MpregError(end.code, end.message, end.details);
      }
      if (!end || signal?.aborted) {
        return null;
      }
      const taken = round.arrived.splice(0, max);
      for (const delivery of consumer.autoAck ? taken : []) {
        delivery.ack().catch(() => {});
      }
      return taken;
    } finally {
      signal?.removeEventListener("abort", withdraw);
      consumer.round = undefined;
      for (const delivery of round.arrived) {
        this.#releaseDelivery(delivery);
      }
    }
  }

  #releaseDelivery({ delivery }) {
    this.request("queue.nack", { delivery, action: "RELEASE" }).catch(() => {});
  }

  /**
   * Lists a page of waiting messages. With a selector it may be empty although it has a `cursor`.
   *
   * @param {string} queue
   * @param {{limit?: number, cursor?: string, selector?: string, delayed?: boolean}} [options]
   * @returns {Promise<{messages: any[], cursor?: string}>}
   */
  async browse(queue, options = {}) {
    const { messages, cursor } = await this.request("queue.browse", { ...options, queue });
    return { messages, cursor };
  }

  /**
   * Reads a page of a stream, without a group. A short or empty page is not the end; the end is where `next` stays the same.
   *
   * @param {string} queue
   * @param {Position} [from]
   * @param {{limit?: number, pattern?: string}} [options] at most 100 messages of any topic unless set
   * @returns {Promise<StreamPage>}
   */
  async read(queue, from = "FIRST", options = {}) {
    const { messages, next, adjusted } = await this.request("queue.read", { ...options, queue, from });
    return { messages, next, adjusted };
  }

  /**
   * Moves a group of a stream, also backwards and while it consumes. A missing group is created.
   *
   * @param {string} queue
   * @param {string} group empty for the default group
   * @param {Position} from
   * @returns {Promise<{offset: number, adjusted: boolean}>} where the group goes on
   */
  async seek(queue, group, from) {
    const { offset, adjusted } = await this.request("queue.seek", { queue, group: named(group), from });
    return { offset, adjusted };
  }

  /**
   * Removes a group of a stream; rejects while it has a consumer.
   *
   * @param {string} queue
   * @param {string} group empty for the default group
   * @returns {Promise<boolean>} whether the group existed
   */
  async deleteGroup(queue, group) {
    return (await this.request("queue.deleteGroup", { queue, group: named(group) })).deleted;
  }

  /**
   * Removes waiting messages from a queue, which cancels a delayed one.
   *
   * @param {string} queue
   * @param {string[]} messageIds
   * @returns {Promise<string[]>} the ids of the messages that were waiting
   */
  async removeMessages(queue, messageIds) {
    return (await this.request("queue.remove", { queue, messageIds })).removed;
  }

  // ---- cache

  /**
   * A region of the cache.
   *
   * @param {string} region
   */
  cache(region) {
    const ask = (op, fields = {}) => this.request(`cache.${op}`, { ...fields, region });
    /* The reservation makes the node discard a value whose key was written or invalidated during the load. */
    const loaded = async (key, load, options, reservation, id) => {
      try {
        const value = await correlated(id, () => load(key));
        const { stored } = await correlated(id, () => ask("put", { ifAbsent: true, ...options, key, value, reservation }));
        return { value, stored };
      } catch (failure) {
        if (reservation) {
          correlated(id, () => ask("release", { key, reservation })).catch(() => {});
        }
        throw failure;
      }
    };
    const lookUp = async (key, load, options = {}) => {
      const id = correlation; // an await loses it
      const { tags, dependsOn } = options;
      const found = await ask("get", { key, reserve: true, tags, dependsOn });
      if (!found.found) {
        const { reservation } = found;
        // Waits for the load of another client. After a failure this client loads the value itself.
        const shared = found.queues && (await correlated(id, () => ask("get", { key, reservation })).catch(() => {}));
        if (!shared?.found) {
          return loaded(key, load, options, reservation, id);
        }
        correlated(id, () => ask("release", { key, reservation })).catch(() => {});
        return { value: shared.value, stored: false };
      }
      if (found.reservation) {
        loaded(key, load, options, found.reservation, id).catch(() => {});
      }
      return { value: found.value, stored: false };
    };
    return {
      /**
       * Creates the region. If it exists, nothing changes, and `differs` names the settings that it does not have.
       *
       * @param {{mode?: "LOCAL"|"INVALIDATION"|"REPLICATED", policy?: string, maxEntries?: number, maxBytes?: number, ttlMs?: number,
       *   maxIdleMs?: number, refreshAfterMs?: number, conflict?: string, withoutMajority?: "AUTO"|"REFUSE"|"SERVE"}} [settings]
       * @returns {Promise<{created: boolean, differs?: Record<string, {has: any, asked: any}>}>}
       */
      configure: (settings = {}) => ask("region", settings),
      /** Returns the value of a key, or undefined. @param {string} key */
      get: async (key) => {
        const reply = await ask("get", { key });
        return reply.found ? reply.value : undefined;
      },
      /** Returns the value of a key with its metadata, or undefined. @param {string} key */
      entry: async (key) => {
        const reply = await ask("get", { key, metadata: true });
        return reply.found ? { value: reply.value, metadata: reply.metadata } : undefined;
      },
      /**
       * Returns the value of a key, loading and storing it on a miss. An entry older than the region's `refreshAfterMs` is
       * reloaded in the background.
       *
       * @param {string} key
       * @param {(key: string) => any} load makes the value
       * @param {{ttlMs?: number, tags?: string[], dependsOn?: string[]}} [options]
       */
      getOrLoad: async (key, load, options) => (await lookUp(key, load, options)).value,
      /** @param {string} key @param {any} value @param {{ttlMs?: number, tags?: string[], dependsOn?: string[], ifAbsent?: boolean}} [options] */
      put: (key, value, options = {}) => ask("put", { ...options, key, value }),
      /** Returns an object with the values of the keys that have an entry. @param {Iterable<string>} keys */
      getAll: async (keys) => (await ask("getAll", { keys: [...keys] })).values,
      /** Returns the number of stored entries. @param {Record<string, any> | Map<string, any>} entries @param {{ttlMs?: number, tags?: string[], dependsOn?: string[], ifAbsent?: boolean}} [options] */
      putAll: async (entries, options = {}) =>
        (await ask("putAll", { ...options, entries: entries instanceof Map ? Object.fromEntries(entries) : entries })).stored,
      /** Removes an entry and returns whether it existed. @param {string} key */
      remove: async (key) => (await ask("remove", { key })).removed,
      /** Returns the number of invalidated entries. @param {string | {key?: string, pattern?: string, tag?: string, dependency?: string}} what a key, or a selector */
      invalidate: async (what) =>
        (await ask("invalidate", typeof what === "string" ? { key: what } : what)).invalidated,
      /** @param {string} key @param {string} operation @param {{expected?: any, value?: any, ttlMs?: number}} [operands] `ttlMs` is the lifetime of a new entry */
      atomic: (key, operation, operands = {}) => ask("atomic", { ...operands, key, operation }),
      /** @param {string} key @param {string} type @param {string} operation @param {{ttlMs?: number, [argument: string]: any}} [operands] `ttlMs` is the lifetime of a new entry */
      structure: (key, type, operation, operands = {}) => ask("structure", { ...operands, key, type, operation }),
      /** @param {string} key @param {{action: "PUT"|"REMOVE"|"KEEP", value?: any, condition?: "ANY"|"ABSENT"|"PRESENT"|"EQUAL", expected?: any, createdTtlMs?: number, updatedTtlMs?: number, renew?: boolean}} change */
      apply: (key, change) => ask("apply", { ...change, key }),
      /** @param {string} key @param {number} ttlMs the entry's lifetime from now on; 0 for no limit */
      touch: (key, ttlMs) => ask("touch", { key, ttlMs }),
      /** @param {{pattern?: string, limit?: number, cursor?: string}} [options] */
      scan: (options = {}) => ask("scan", options),
      /**
       * Loads the missing keys, several at a time. A failed key does not stop the others
       * from being loaded.
       *
       * @param {Iterable<string>} keys
       * @param {(key: string) => any} load makes the value of a key
       * @param {{parallelism?: number, put?: object, onProgress?: (state: WarmUp) => void}} [options] four at the same time unless set
       * @returns {Promise<WarmUp>}
       */
      warm: async (keys, load, { parallelism = 4, put = {}, onProgress = () => {} } = {}) => {
        const id = correlation;
        const all = [...new Set(keys)];
        const open = all.values();
        const state = { keys: all.length, loaded: 0, present: 0, failures: {} };
        const lane = async () => {
          for (const key of open) {
            try {
              (await correlated(id, () => lookUp(key, load, put))).stored ? state.loaded++ : state.present++;
            } catch (failure) {
              if (failure.code === UNAVAILABLE) {
                throw failure;
              }
              state.failures[key] = failure;
            }
            onProgress({ ...state, failures: { ...state.failures } });
          }
        };
        await Promise.all(Array.from({ length: Math.max(1, parallelism) }, lane));
        return state;
      },
      /** Fetches another node's entries of a replicated region. @returns {Promise<{peer?: string, fetched: number, entries: number}>} */
      warmFromPeers: () => ask("warm"),
      /**
       * Compares the region between nodes.
       *
       * @param {{repair?: boolean}} [options] whether to repair differences
       * @returns {Promise<{keys: number, agrees: boolean, differences: {key: string, kind: string, node: string}[], more: boolean, repaired: number, nodes: Record<string, number>, silent: string[]}>}
       */
      check: (options = {}) => ask("check", options),
      clear: async () => (await ask("clear")).cleared,
      /** Removes the region with its entries and settings, and returns whether it existed. */
      removeRegion: async () => (await ask("region.remove")).removed,
      stats: () => ask("stats"),
    };
  }

  // ---- locks

  /**
   * Acquires a lock, which has at most one holder in the cluster. The client renews it, also through a reconnection, until it is
   * closed or lost. It is not reentrant.
   *
   * @param {string} name
   * @param {LockOptions} [options] it does not wait unless `waitMs` is set
   * @returns {Promise<FencedLock|null>} null if another holder kept it
   */
  async acquireLock(name, options = {}) {
    return (await this.#acquire(name, options))?.lock ?? null;
  }

  /**
   * Runs an action under a lock, and releases the lock when the action's promise has settled. Rejects with `MPREG-1408` if the lock
   * stays taken, and with the reason of `lock.signal` if it was lost before the action ended.
   *
   * @template T
   * @param {string} name
   * @param {(lock: FencedLock) => T | Promise<T>} action
   * @param {LockOptions} [options] it waits for the client's `timeoutMs` unless `waitMs` is set
   * @returns {Promise<T>} the action's result
   */
  async withLock(name, action, options = {}) {
    const id = correlation;
    const waitMs = options.waitMs ?? this.#options.timeoutMs;
    const lock = await this.acquireLock(name, { ...options, waitMs });
    if (!lock) {
      throw new MpregError(TIMED_OUT, `lock '${name}' was not free within ${waitMs} ms`, { lock: name });
    }
    try {
      const result = await correlated(id, () => action(lock));
      if (!lock.held) {
        throw lock.signal.reason;
      }
      return result;
    } finally {
      await lock.close();
    }
  }

  /**
   * Campaigns for a lock until the registration is closed, and calls `elected` each time that this client gets it. The term lasts until
   * `lock.signal` is aborted, or until `elected` fails. The lock is released after that, once the promise of `elected` has settled.
   * Rejects if the node refuses the first attempt for good, as for a lack of permission. Other failures do not end the campaign.
   *
   * @param {string} name
   * @param {(lock: FencedLock) => any} elected
   * @param {{ttlMs?: number}} [options]
   * @returns {Promise<Registration>} whose `close` waits for the end of the term, so `elected` must not await it
   */
  async lead(name, elected, { ttlMs } = {}) {
    let won = await this.#acquire(name, { ttlMs }).catch((failure) => {
      if (this.#state === "closed" || (failure.code !== UNAVAILABLE && failure.code !== TIMED_OUT)) {
        throw failure;
      }
      return null;
    });
    const campaign = new AbortController();
    const { signal } = campaign;
    const serve = async ({ lock, lease }) => {
      const resign = () => lease.end(CONFLICT, "the campaign was closed");
      signal.addEventListener("abort", resign);
      try {
        if (!signal.aborted && lock.held) {
          await elected(lock);
          await pause(Infinity, lock.signal);
        }
      } finally {
        signal.removeEventListener("abort", resign);
        await lock.close();
      }
    };
    const run = async () => {
      for (let warned; !signal.aborted; won = null) {
        try {
          won ??= await this.#acquire(name, { ttlMs, waitMs: Infinity, signal });
          warned = undefined;
          await serve(won);
        } catch (failure) {
          if (!signal.aborted && warned !== String(failure) && failure !== won?.lock.signal.reason) {
            warned = String(failure);
            console.warn(`MPREG: this client does not lead '${name}', and keeps trying`, failure);
          }
        }
        await pause(LOCK_RETRY_MS, signal);
      }
      this.#contenders.delete(campaign);
    };
    this.#enlist(campaign);
    const ended = run();
    return {
      id: name,
      close: async () => {
        const wasOpen = !signal.aborted;
        campaign.abort();
        await ended;
        return wasOpen;
      },
    };
  }

  /** @returns {Promise<{lock: string, holder: string, node: string, fence: Long, waiting: number}[]>} the locks that are held */
  async locks() {
    return (await this.request("lock.list")).locks;
  }

  /**
   * Takes a lock from its holder: the lease is not renewed again, and ends with its time.
   *
   * @param {string} lock
   * @returns {Promise<boolean>} whether it had a holder
   */
  async revokeLock(lock) {
    return (await this.request("lock.revoke", { lock })).revoked;
  }

  #enlist(contender) {
    if (this.#state === "closed") {
      contender.abort(new MpregError(UNAVAILABLE, "the client is closed"));
    }
    this.#contenders.add(contender);
  }

  /* A grant may cross the cancellation of its request, and is then released at once. */
  async #acquire(name, { ttlMs = LEASE_MS, waitMs = 0, signal }) {
    signal?.throwIfAborted();
    const contender = new AbortController();
    const abort = () => contender.abort(signal.reason);
    const aborted = new Promise((resolve) => contender.signal.addEventListener("abort", () => resolve(null)));
    signal?.addEventListener("abort", abort);
    this.#enlist(contender);
    const requestId = waitMs > 0 ? this.#name("w") : undefined;
    const contest = this.#contend(name, { ttlMs, waitMs, requestId }, contender.signal);
    try {
      const won = await Promise.race([contest, aborted]);
      contender.signal.throwIfAborted();
      return won;
    } catch (failure) {
      if (requestId && (contender.signal.aborted || failure.code === TIMED_OUT)) {
        this.request("lock.cancel", { requestId }).catch(() => {});
      }
      contest.then((late) => late?.lease.release()).catch(() => {});
      throw failure;
    } finally {
      signal?.removeEventListener("abort", abort);
      this.#contenders.delete(contender);
    }
  }

  /* Asks again, within the time to wait, if the connection breaks or a lease has ended before its grant arrives. */
  async #contend(name, { ttlMs, waitMs, requestId }, signal) {
    const waited = stopwatch();
    let left = waitMs;
    do {
      try {
        const age = stopwatch();
        const fields = { lock: name, ttlMs, waitMs: left, detached: true, requestId };
        const grant = await this.request("lock.acquire", fields, { timeoutMs: left + this.#options.timeoutMs });
        if (!grant.acquired) {
          return null;
        }
        const won = await this.#begin(name, grant, ttlMs, age);
        if (won) {
          return won;
        }
        throw new MpregError(UNAVAILABLE, `lock '${name}' was granted, but its lease ended at once; raise ttlMs`, { lock: name });
      } catch (failure) {
        if (failure.code !== UNAVAILABLE || waitMs - waited() <= LOCK_RETRY_MS) {
          throw failure;
        }
      }
      await pause(LOCK_RETRY_MS, signal);
      left = Math.max(0, Math.floor(waitMs - waited()));
    } while (!signal.aborted);
    return null;
  }

  async #begin(name, grant, ttlMs, age) {
    const ask = async (op) => {
      try {
        return await this.request(op, { lease: grant.lease });
      } finally {
        if (op === "lock.release") {
          this.#leases.delete(lease);
        }
      }
    };
    const lease = new Lease(name, grant, ttlMs, age, ask);
    this.#leases.add(lease);
    let lock = null;
    try {
      lock = await lease.begin();
      return lock && { lock, lease };
    } finally {
      if (!lock) {
        lease.release();
      }
    }
  }

  // ---- counters

  /**
   * A counter of the cluster. It begins at 0, is durable, and gives no value twice.
   *
   * @param {string} counter
   */
  counter(counter) {
    const ask = (op, fields = {}) => this.request(`counter.${op}`, { ...fields, counter });
    return {
      /** Adds to the counter. An add that fails without a refusal may have counted. @param {Long} [by] @returns {Promise<Long>} the new value */
      add: async (by = 1) => {
        if (!(Number.isSafeInteger(typeof by === "bigint" ? Number(by) : by) && by >= 1)) {
          throw new MpregError("MPREG-1400", `by: it must be a whole number from 1 to 2^53 - 1, is ${by}`, { field: "by" });
        }
        return (await ask("add", { by: Number(by) })).value;
      },
      /** @returns {Promise<Long>} */
      get: async () => (await ask("get")).value,
      /** Removes the counter, which then begins at 0 again. @returns {Promise<boolean>} whether it existed */
      remove: async () => (await ask("remove")).removed,
    };
  }

  /** @returns {Promise<{counter: string, value: Long}[]>} */
  async counters() {
    return (await this.request("counter.list")).counters;
  }

  // ---- schedules

  /**
   * Creates or replaces a schedule, which sends one message in the cluster for each due time.
   *
   * @param {Schedule} schedule
   * @returns {Promise<boolean>} whether the schedule is new
   */
  async putSchedule(schedule) {
    return (await this.request("schedule.put", schedule)).created;
  }

  /** @param {string} schedule @returns {Promise<boolean>} whether the schedule existed */
  async removeSchedule(schedule) {
    return (await this.request("schedule.remove", { schedule })).removed;
  }

  /** Keeps a schedule from sending until it is resumed. @param {string} schedule */
  async pauseSchedule(schedule) {
    await this.request("schedule.pause", { schedule });
  }

  /** @param {string} schedule */
  async resumeSchedule(schedule) {
    await this.request("schedule.resume", { schedule });
  }

  /** Sends one additional message of a schedule now. @param {string} schedule @returns {Promise<string>} its due time */
  async runSchedule(schedule) {
    return (await this.request("schedule.run", { schedule })).due;
  }

  /**
   * Returns the schedules in the order of their names. `failure` says why one cannot send, and `undeclared` that its `application`
   * no longer declares it.
   *
   * @returns {Promise<(Schedule & {next: string|null, last: string|null, paused: boolean, application?: string, undeclared: boolean,
   *   failure?: string})[]>}
   */
  async schedules() {
    let all = [];
    for (let more = true; more; ) {
      const page = await this.request("schedule.list", { after: all.at(-1)?.schedule });
      all = all.concat(page.schedules);
      more = page.more;
    }
    return all;
  }

  // ---- monitor and routing

  /**
   * Returns the events of a timeline, in causal order.
   *
   * @param {string | {correlationId?: string, messageId?: string, trackingId?: string}} what a correlation id, or a selector
   * @returns {Promise<any[]>}
   */
  async timeline(what) {
    return (await this.request("monitor.timeline", typeof what === "string" ? { correlationId: what } : what)).events;
  }

  /**
   * Searches the events of all nodes, newest first.
   *
   * @param {{system?: string, type?: string, topic?: string, success?: boolean, node?: string, since?: Date | string,
   *   until?: Date | string, limit?: number, cursor?: string}} [options]
   * @returns {Promise<{events: object[], cursor?: string, unanswered: string[]}>}
   */
  search(options = {}) {
    return this.request("monitor.search", options);
  }

  /**
   * Returns the work that each system causes in another.
   *
   * @returns {Promise<{pairs: object[], unanswered: string[]}>}
   */
  pairs() {
    return this.request("monitor.pairs", {});
  }

  /**
   * Returns the operations under way, oldest first.
   *
   * @param {{system?: string, limit?: number}} [options]
   * @returns {Promise<{operations: object[], unanswered: string[]}>}
   */
  active(options = {}) {
    return this.request("monitor.active", options);
  }

  /**
   * Returns the active alerts.
   *
   * @returns {Promise<{alerts: object[], unanswered: string[]}>}
   */
  alerts() {
    return this.request("monitor.alerts", {});
  }

  /**
   * Returns the health and the metrics of each node.
   *
   * @returns {Promise<{members: object[], unanswered: string[]}>}
   */
  members() {
    return this.request("monitor.members", {});
  }

  /**
   * Returns the last requests of this connection or of another, newest first.
   *
   * @param {{session?: string, limit?: number}} [options]
   * @returns {Promise<{requests: object[]}>}
   */
  requests(options = {}) {
    return this.request("transport.requests", options);
  }

  /**
   * Returns the receivers of a message on a topic, with reasons.
   *
   * @param {string} topic
   * @param {{kind?: string, guarantee?: string}} [options] a publication without guarantee by default
   */
  explain(topic, options = {}) {
    return this.request("route.explain", { ...options, topic });
  }

  /**
   * Creates or replaces a routing policy.
   *
   * @param {{policy: string, pattern: string, kinds?: string[], priorities?: string[], preferLocal?: boolean, maxHops?: number, maxLatencyMs?: number, maxCost?: number, minReliability?: number, order?: number}} policy
   * @returns {Promise<boolean>} whether the policy is new
   */
  async putRoutePolicy(policy) {
    return (await this.request("route.policy.put", policy)).created;
  }

  /** @returns {Promise<boolean>} whether the policy existed */
  async removeRoutePolicy(policy) {
    return (await this.request("route.policy.remove", { policy })).removed;
  }

  /** @returns {Promise<any[]>} the groups of replicas, each with its nodes and queues */
  async replicaGroups() {
    return (await this.request("cluster.replicas")).groups;
  }

  /**
   * Moves a replicated queue, with the other queues of its group.
   * @param {string} queue
   * @param {string[]} nodes
   * @param {string} [leader]
   * @returns {Promise<string>} the group
   */
  async placeReplicas(queue, nodes, leader) {
    return (await this.request("cluster.replicas.place", { queue, nodes, leader })).group;
  }

  /**
   * Moves all replicas of a node to other nodes.
   * @param {string} node
   * @returns {Promise<number>} the number of groups that move
   */
  async replaceReplicas(node) {
    return (await this.request("cluster.replicas.replace", { node })).moving;
  }

  /** @returns {Promise<number>} the number of groups whose nodes or leader change */
  async rebalanceReplicas() {
    return (await this.request("cluster.replicas.rebalance")).moving;
  }

  /** @returns {Promise<any[]>} the node's policies, in the order of evaluation */
  async routePolicies() {
    return (await this.request("route.policies")).policies;
  }

  /** @returns {Promise<Record<string, any>>} the counts and times of the node's router */
  async routeStats() {
    return (await this.request("route.stats")).stats;
  }

  /** @returns {Promise<any[]>} the calls, times and usage of each function */
  async callAnalytics() {
    return (await this.request("rpc.analytics")).functions;
  }

  // ---- federation

  /** @returns {Promise<any>} the links to other clusters, with their statistics and breakers */
  federationStatus() {
    return this.request("federation.status");
  }

  /** @returns {Promise<any>} the graph of clusters and its routes; `text` and `dot` draw it */
  federationPlan() {
    return this.request("federation.plan");
  }

  /** @returns {Promise<any[]>} the cluster's rules, in the order in which they apply */
  async federationRules() {
    return (await this.request("federation.rules")).rules;
  }

  /**
   * Creates or replaces a rule that lets traffic leave for other clusters.
   *
   * @param {{rule: string, pattern: string, targets?: string[], kinds?: string[], priority?: number, enabled?: boolean, strategy?: string, stripPrefix?: string, addPrefix?: string}} rule
   * @returns {Promise<boolean>} whether the rule is new
   */
  async putFederationRule(rule) {
    return (await this.request("federation.rule.put", rule)).created;
  }

  /** @returns {Promise<boolean>} whether the rule existed */
  async removeFederationRule(rule) {
    return (await this.request("federation.rule.remove", { rule })).removed;
  }

  /**
   * Keeps the link to a cluster down, or lets it connect again.
   *
   * @param {string} cluster
   * @param {"OPEN"|"RESET"} action
   */
  async federationBreaker(cluster, action) {
    await this.request("federation.breaker", { cluster, action });
  }

  // ---- the connection

  #name(prefix) {
    return `${prefix}-${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 10)}`;
  }

  #putBack(kept, id, failed, before) {
    if (kept.get(id) === failed) {
      before ? kept.set(id, before) : kept.delete(id);
    }
  }

  /* Without a connection there is nothing to unregister. */
  async #unregister(op, fields) {
    if (this.#state !== "connected") {
      return true;
    }
    try {
      const reply = await this.request(op, fields);
      return reply.removed ?? true;
    } catch (failure) {
      if (failure.code === UNAVAILABLE || failure.code === "MPREG-1404") {
        return true;
      }
      throw failure;
    }
  }

  #change(state) {
    if (this.#state === state) {
      return;
    }
    this.#state = state;
    for (const listener of this.#listeners) {
      this.#guarded(() => listener(state));
    }
  }

  /* An application's exception must be visible, but must not break the connection. */
  #guarded(action) {
    try {
      action();
    } catch (failure) {
      queueMicrotask(() => {
        throw failure;
      });
    }
  }

  #open() {
    if (!this.#options.ticket) {
      this.#connect(this.#url);
      return;
    }
    Promise.resolve()
      .then(() => this.#options.ticket())
      .then((ticket) => {
        if (this.#state !== "closed") {
          const url = new URL(this.#url);
          url.searchParams.set("ticket", ticket);
          this.#connect(url.href);
        }
      })
      .catch((failure) => {
        // Node.js says "fetch failed", and has the reason in the cause.
        const reason = failure.cause?.message ? `${failure.message}: ${failure.cause.message}` : failure.message;
        this.#lastFailure = `no ticket: ${reason}`;
        console.warn(`MPREG: no ticket for ${this.#url}: ${reason}`);
        if (isRefusal(failure)) {
          this.#denied(failure);
        } else {
          // A browser reports an origin that is not allowed as a failure of the network.
          refusalOf(this.#url).then((refusal) => refusal?.code === FORBIDDEN && this.#denied(refusal));
        }
        this.#reconnectLater();
      });
  }

  /* Fails the waiting requests at once, because waiting cannot help. The client still connects again. */
  #denied(refusal) {
    if (this.#state !== "connecting") {
      return;
    }
    this.#lastFailure = refusal.message;
    for (const request of [...this.#requests.values()].filter((request) => !request.sent)) {
      this.#settle(request);
      request.reject(refusal);
    }
  }

  /* A node that has just started would have accepted the handshake, so only a repeated refusal counts. */
  async #explainHandshake() {
    const refusal = await refusalOf(this.#url);
    // The node answers so to every page without credentials. A new ticket fails while its issuer cannot be asked.
    if (this.#options.ticket && refusal?.code === NOT_AUTHENTICATED) {
      this.#lastFailure = "it has not accepted a new ticket; the node that issued it is busy, away, or of another cluster";
      return;
    }
    this.#refusals = refusal ? this.#refusals + 1 : 0;
    if (this.#refusals > 1) {
      this.#denied(refusal);
    }
  }

  #connect(url) {
    let socket;
    try {
      socket = new this.#options.WebSocket(url, [SUBPROTOCOL]);
    } catch (failure) {
      this.#change("closed");
      throw new MpregError(UNAVAILABLE, `cannot connect to ${this.#url}: ${failure.message}`);
    }
    this.#socket = socket;
    let wasOpen = false;
    socket.onopen = () => {
      wasOpen = true;
      this.#refusals = 0;
      this.#opened(socket);
    };
    socket.onmessage = (event) => this.#received(socket, event.data);
    const closed = ({ code, reason }) => {
      if (this.#socket !== socket) {
        return;
      }
      this.#lost(socket, code, reason);
      if (code === 1008 && reason.startsWith("origin ")) {
        this.#denied(new MpregError(FORBIDDEN, reason));
      } else if (!wasOpen) {
        this.#explainHandshake();
      }
    };
    // Node.js may report a failed handshake as an error only.
    socket.onerror = () => wasOpen || closed({ code: 1006, reason: "" });
    socket.onclose = closed;
  }

  async #opened(socket) {
    try {
      this.#frameBytes = Infinity;
      const greeting = { client: this.#options.client, features: ["leaving", ...FEATURES, "redelivered", "late"] };
      const hello = await this.#ask("hello", greeting, Math.min(HELLO_MS, this.#options.timeoutMs), true);
      this.#frameBytes = hello.limits?.frameBytes ?? Infinity;
      this.#features = hello.features ?? [];
      this.#nodeVersion = hello.version ?? "";
      await this.#restore();
    } catch (failure) {
      if (this.#socket === socket) {
        socket.close(RECONNECTING, "");
        this.#lost(socket, 1006, String(failure.message));
      }
      return;
    }
    if (this.#socket !== socket || this.#leaving) {
      return;
    }
    this.#attempts = 0;
    this.#change("connected");
    this.#startHeartbeat();
    for (const request of this.#requests.values()) {
      this.#post(request);
    }
  }

  /* A refused registration does not stop the others. One that the node cannot take yet, or that a rule denies, is repeated. */
  async #restore() {
    const socket = this.#socket;
    const postponed = [];
    let warned = false;
    const attempt = async (registration) => {
      const { op, fields, placed } = registration;
      try {
        await this.#ask(op, fields, this.#options.timeoutMs, true, placed);
      } catch (failure) {
        if (this.#socket !== socket) {
          return true;
        }
        if (failure.code === UNAVAILABLE || failure.code === TIMED_OUT || (failure.code === FORBIDDEN && op !== "temporary.resume")) {
          if (!warned) {
            warned = true;
            console.warn(`MPREG: ${op} is not restored yet; the client keeps trying: ${failure.message}`);
          }
          postponed.push(registration);
          return false;
        }
        // A node that is too old for a consumer's options does not get it.
        if (fields.consumer && (failure.code === "MPREG-1404" || /^(op|selector|keyAffinity)$/.test(failure.details?.field))) {
          this.#endConsumer(fields.consumer, failure);
        } else if (op === "temporary.resume") {
          this.#endTemporary(fields.queue, failure);
        } else {
          console.warn(`MPREG: ${op} was refused after a reconnection: ${failure.message}`);
        }
      }
      return true;
    };
    // One at a time, because each may hold up the other requests of the connection.
    const repeat = async () => {
      for (let done = false; postponed.length > 0; ) {
        if (!done) {
          await new Promise((resolve) => setTimeout(resolve, Math.min(1000, this.#options.longestRetryMs)));
        }
        if (this.#socket !== socket) {
          return;
        }
        const next = postponed.shift();
        done = !next.wanted() || (await attempt(next));
      }
    };
    this.#providers.clear();
    await Promise.all(this.#registrations().map(attempt));
    repeat();
  }

  /* The requests that restore this client's subscriptions, consumers and functions. */
  #registrations() {
    const of = (kept, request) => [...kept].map(([id, one]) => ({ ...request(one), wanted: () => kept.get(id) === one }));
    return [
      ...of(this.#subscriptions, (subscription) => {
        const { fields, last } = subscription;
        const past = last && (fields.backlogSeconds || fields.sinceMessageId);
        return {
          op: "subscribe",
          fields: past ? { ...fields, backlogSeconds: undefined, sinceMessageId: last } : fields,
          placed: (reply) => (subscription.truncated ||= reply.truncated),
        };
      }),
      ...of(this.#temporaries, (temporary) => ({
        op: "temporary.resume",
        fields: temporary.fields,
        placed: () => temporary.closed && this.#deleteTemporary(temporary.fields.queue).catch(() => {}),
      })),
      ...of(this.#consumers, (consumer) => ({
        op: consumer.op,
        fields: consumer.fields,
        placed: (reply) => this.#noteGap(consumer, reply),
      })),
      ...of(this.#functions, (provided) => ({
        op: "rpc.register",
        fields: provided.fields,
        placed: (reply) => this.#placed(provided, reply),
      })),
    ];
  }

  #placed(provided, reply) {
    provided.provider = reply.provider;
    this.#providers.set(reply.provider, provided);
  }

  /* New requests wait for the next connection, and this one ends after its last reply. */
  #leave() {
    const socket = this.#socket;
    const drain = () => {
      if (this.#socket !== socket) {
        return;
      }
      // A wait for a lock would keep the renewals of other locks from the next connection.
      const waits = ({ op, fields }) => op === "lock.acquire" && fields.waitMs > 0;
      const open = [...this.#requests.values()].filter((request) => request.sent && !waits(request));
      this.#finishing = open.some((request) => !BOUND.test(request.op));
      if (open.length > 0) {
        after(DRAIN_POLL_MS, drain);
      } else {
        this.#lost(socket, 1001, "the node is leaving");
        socket.close(1000, "");
      }
    };
    this.#leaving = true;
    this.#finishing = true;
    this.#change("connecting");
    after(DRAIN_POLL_MS, drain);
  }

  #lost(socket, code, reason) {
    if (this.#socket !== socket) {
      return;
    }
    this.#socket = null;
    this.#leaving = false;
    this.#finishing = false;
    this.#lastFailure = reason || (code === 1006 ? "it cannot be reached, or refuses the handshake" : `closed with ${code}`);
    this.#stopHeartbeat();
    this.#outgoing = [];
    this.#abortAll();
    for (const ofSocket of [this.#marks, this.#handling, this.#acks, this.#takenBack]) {
      ofSocket.clear();
    }
    for (const { round } of this.#consumers.values()) {
      // The node has taken its deliveries back.
      round?.arrived.splice(0);
      if (round?.begun) {
        round.end(null);
      }
    }
    this.#failAll((request) => request.sent, `the connection was lost: ${code} ${reason}`);
    if (this.#state === "closed") {
      return;
    }
    this.#change("connecting");
    this.#reconnectLater();
  }

  #reconnectLater() {
    if (this.#state === "closed") {
      return;
    }
    const longest = Math.min(this.#options.longestRetryMs, this.#options.firstRetryMs * 2 ** this.#attempts++);
    this.#retry = after(longest / 2 + (Math.random() * longest) / 2, () => this.#open());
  }

  #failAll(which, why) {
    for (const request of [...this.#requests.values()].filter(which)) {
      this.#settle(request);
      request.reject(new MpregError(UNAVAILABLE, why));
    }
  }

  #abortAll() {
    for (const controller of this.#running.values()) {
      controller.abort();
    }
    this.#running.clear();
  }

  // ---- heartbeat

  #startHeartbeat() {
    this.#heard = true;
    this.#missed = 0;
    this.#nextBeat();
  }

  #nextBeat() {
    this.#heartbeat = after(this.#options.heartbeatMs, () => this.#beat());
  }

  #stopHeartbeat() {
    this.#heartbeat();
  }

  #beat() {
    this.#missed = this.#heard ? 0 : this.#missed + 1;
    this.#heard = false;
    const socket = this.#socket;
    if (this.#missed >= MISSED_BEATS && socket) {
      this.#lost(socket, 1006, "the node does not answer pings");
      socket.close(RECONNECTING, "");
      return;
    }
    this.#nextBeat();
    this.#ask("ping", {}, this.#options.timeoutMs, true).catch(() => {});
  }

  // ---- requests

  /* The connection's own requests are sent at once; others wait until all registrations are restored. */
  #ask(op, fields, timeoutMs, own, placed) {
    return new Promise((resolve, reject) => {
      const id = (++this.#ids).toString(36);
      if (startsWorkflow(op, fields)) {
        fields = withEdition(fields, this.#options);
      }
      if (this.#options.longRetries && (op === "queue.consume" || op === "queue.pull" || (op === "rpc.register" && fields.topics?.length))) {
        fields = { ...fields, longRetries: fields.longRetries ?? true };
      }
      if (callHeaders && CORRELATED.test(op)) {
        const chain = /^(publish|queue)/.test(op) ? callHeaders["mpreg.chain"] : undefined;
        const trace = fields.headers?.traceparent ? undefined : traceOf(callHeaders);
        const carried = op.startsWith("cache.") ? undefined : Object.fromEntries(carriedHeaders(callHeaders));
        fields = { ...fields, headers: { ...trace, ...carried, "mpreg.chain": chain, ...fields.headers } };
      }
      if (correlation && CORRELATED.test(op)) {
        fields = { ...fields, correlationId: fields.correlationId ?? fields.headers?.correlationId ?? correlation };
      }
      const request = { id, op, fields, timeoutMs, resolve, reject, placed, sent: false, timer: () => {} };
      this.#requests.set(id, request);
      if (this.#state === "connected" || own || (this.#finishing && BOUND.test(op))) {
        this.#post(request);
      } else {
        const patience = this.#options.patienceMs;
        const why = () => `no connection to ${this.#url} within ${patience} ms: ${this.#lastFailure}`;
        this.#alarm(request, patience, UNAVAILABLE, why);
      }
    });
  }

  #post(request) {
    if (request.sent || !this.#socket) {
      return;
    }
    request.sent = true;
    let text;
    try {
      this.#checkOptions(request);
      text = this.#text(request);
    } catch (failure) {
      this.#settle(request);
      request.reject(failure);
      return;
    }
    const late = () => `no reply to '${request.op}' within ${request.timeoutMs} ms`;
    this.#alarm(request, request.timeoutMs, TIMED_OUT, late);
    this.#outgoing.push(text);
    if (this.#outgoing.length === 1) {
      queueMicrotask(() => this.#flush());
    }
  }

  #checkOptions({ op, fields }) {
    let demand = demandOf(op, fields);
    if (WITH_COMMANDS.test(op) && Array.isArray(fields.commands)) {
      checkTimes(fields.commands);
      demand = this.#features.includes("workflows") ? undefined : workflowDemandOf(fields);
      demand ??= this.#features.includes("signals") ? sharedEventDemandOf(fields) : signalDemandOf(fields);
      const field = ["undoOnPurpose", "keepResults"].find((option) => fields[option]);
      demand ??= field ? { field, feature: "workflowOptions", what: "the workflows of edition 0.5" } : undefined;
    } else if (op === "rpc.workflows") {
      demand = signalDemandOf(fields);
    }
    if (demand && !this.#features.includes(demand.feature)) {
      const { field, what } = demand;
      throw new MpregError("MPREG-1400", `${field}: the node is too old for ${what}, so nothing was done; upgrade the node`, { field });
    }
  }

  /* The node would end the connection for a text that is too long. */
  #text(request) {
    const frame = { ...request.fields, op: request.op, id: request.id };
    frame.headers &&= typed(frame.headers);
    for (const name in frame) {
      if (frame[name] === Infinity && name.endsWith("Ms")) {
        frame[name] = EVER_MS;
      }
    }
    const text = JSON.stringify(frame);
    if (text.length * 3 > this.#frameBytes) {
      const bytes = new TextEncoder().encode(text).length;
      if (bytes > this.#frameBytes) {
        throw new MpregError(
          TOO_LARGE,
          `the request '${request.op}' has ${bytes} bytes, the node takes at most ${this.#frameBytes}`,
          { limit: this.#frameBytes, bytes },
        );
      }
    }
    return text;
  }

  /* Batches the requests of one task into as few frames as possible. */
  #flush() {
    const texts = this.#outgoing;
    this.#outgoing = [];
    let from = 0;
    while (this.#socket && from < texts.length) {
      let characters = texts[from].length;
      let to = from + 1;
      while (to < texts.length && characters + texts[to].length < BATCH_CHARACTERS) {
        characters += texts[to++].length + 1;
      }
      this.#socket.send(to - from === 1 ? texts[from] : `[${texts.slice(from, to).join(",")}]`);
      from = to;
    }
  }

  #alarm(request, ms, code, message) {
    request.timer();
    request.timer = after(ms, () => {
      this.#settle(request);
      request.reject(new MpregError(code, message()));
    });
  }

  #settle(request) {
    request.timer();
    this.#requests.delete(request.id);
  }

  // ---- incoming frames

  #received(socket, data) {
    if (this.#socket !== socket) {
      return;
    }
    this.#heard = true;
    const frames = [].concat(this.#options.parse(data));
    let exact;
    for (let index = 0; index < frames.length; index++) {
      const frame = frames[index];
      if (frame.id === undefined) {
        this.#pushed(frame);
      } else if (EXACT.test(this.#requests.get(frame.id)?.op)) {
        exact ??= [].concat(/\d{16}/.test(data) ? parseExactly(data) : JSON.parse(data));
        this.#replied(exact[index]);
      } else {
        this.#replied(frame);
      }
    }
  }

  #replied(frame) {
    const request = this.#requests.get(frame.id);
    if (!request) {
      return;
    }
    this.#settle(request);
    if (frame.op === "error") {
      request.reject(new MpregError(frame.code, frame.message, frame.details));
    } else {
      request.placed?.(frame);
      request.resolve(frame);
    }
  }

  #pushed(frame) {
    switch (frame.op) {
      case "message":
        return this.#message(frame);
      case "subscription.mark":
        return this.#marks.set(frame.subscription, frame.mark);
      case "subscription.ended":
        return this.#endedByNode(frame);
      case "consumer.ended":
        return this.#endConsumer(frame.consumer, new MpregError(frame.code, frame.message, frame.details));
      case "temporary.ended":
        return this.#endTemporary(frame.queue, new MpregError(frame.code, frame.message, frame.details));
      case "take.ended": {
        const round = this.#consumers.get(frame.consumer)?.round;
        return round?.take === frame.take && round.end(frame);
      }
      case "delivery":
        return this.#delivery(frame);
      case "rpc.invoke":
        return this.#invocation(frame);
      case "rpc.cancelled":
        this.#running.get(frame.invocation)?.abort();
        return undefined;
      case "node.leaving":
        return this.#socket && this.#leave();
      case "error":
        console.warn(`MPREG: the node refuses a frame: ${frame.message}`);
        return undefined;
      default:
        return undefined; // of a later version
    }
  }

  #message(message) {
    message.carried = carriedOf(message.headers);
    const mark = this.#marks.get(message.subscription);
    this.#marks.delete(message.subscription);
    let subscription = this.#subscriptions.get(message.subscription);
    while (subscription?.former) {
      subscription = subscription.former; // it stays the receiver until the node confirms the new one
    }
    if (subscription) {
      subscription.last = message.messageId;
      if (subscription.fields.longRetries) {
        this.#inTurn(subscription, message, mark);
        return;
      }
      let result;
      this.#guarded(() => {
        result = scoped(correlationOf(message), contextOf(message.headers), () => subscription.callback(message));
      });
      if (mark !== undefined && subscription.fields.durable !== undefined) {
        this.#handled(subscription.fields.durable, mark, result);
      }
    }
  }

  /* A callback waits for the one before it, whose rejection would take its message back. */
  #inTurn({ callback, fields }, message, mark) {
    const { durable, subscription } = fields;
    const socket = this.#socket;
    const turn = async () => {
      if (!this.#subscriptions.has(subscription) || (mark !== undefined && this.#socket !== socket)) {
        return;
      }
      if (mark <= this.#takenBack.get(durable)) {
        if (fields.credit !== undefined) {
          this.request("credit", { subscription, n: 1 }).catch(() => {});
        }
        return;
      }
      try {
        await scoped(correlationOf(message), contextOf(message.headers), () => callback(message));
        if (mark !== undefined && this.#socket === socket) {
          this.#acknowledge(durable, mark);
        }
      } catch (failure) {
        console.warn("MPREG: the callback of a subscription failed", failure);
        if (mark !== undefined) {
          await this.#rejectMarked(socket, durable, mark, failure);
        }
      }
    };
    this.#handling.set(durable, Promise.resolve(this.#handling.get(durable)).then(turn));
  }

  /* It needs an answer, because the next acknowledgement would end the message. */
  async #rejectMarked(socket, durable, mark, failure) {
    const rejected = { reason: String(failure?.message ?? failure).slice(0, 4096), exception: exceptionOf(failure) };
    while (this.#socket === socket && this.#state !== "closed") {
      try {
        const reply = await this.request("subscription.ack", { durable, mark, rejected });
        if (this.#socket === socket) {
          this.#takenBack.set(durable, reply.skipThrough ?? 0);
        }
        return;
      } catch {
        await new Promise((resolve) => after(ACK_RETRY_MS, resolve));
      }
    }
  }

  /* An acknowledgement covers all earlier messages of its name, so it also waits for their callbacks. */
  #handled(durable, mark, result) {
    const socket = this.#socket;
    const earlier = this.#handling.get(durable);
    if (!earlier && typeof result?.then !== "function") {
      this.#acknowledge(durable, mark);
      return;
    }
    // A failure stays unhandled, as that of any other callback.
    const own = new Promise((resolve) => Promise.resolve(result).finally(resolve));
    const done = Promise.all([earlier, own]).then(() => {
      if (this.#handling.get(durable) === done) {
        this.#handling.delete(durable);
      }
      if (this.#socket === socket) {
        this.#acknowledge(durable, mark);
      }
    });
    this.#handling.set(durable, done);
  }

  #acknowledge(durable, mark) {
    this.#acks.set(durable, { mark, sent: false });
    queueMicrotask(() => this.#sendAcks());
  }

  #sendAcks() {
    for (const [durable, ack] of this.#acks) {
      if (!ack.sent) {
        ack.sent = true;
        const isLatest = () => this.#acks.get(durable) === ack && this.#state !== "closed";
        this.request("subscription.ack", { durable, mark: ack.mark }).then(
          () => isLatest() && this.#acks.delete(durable),
          // A full name gets no further message whose acknowledgement would cover this one.
          () => isLatest() && after(ACK_RETRY_MS, () => isLatest() && this.#acknowledge(durable, ack.mark)),
        );
      }
    }
  }

  #endedByNode(frame) {
    let subscription = this.#subscriptions.get(frame.subscription);
    while (subscription && subscription.fields.tag !== frame.tag) {
      subscription = subscription.former;
    }
    if (subscription) {
      const failure = new MpregError(frame.code, frame.message, frame.details);
      console.warn(`MPREG: the node has ended subscription '${frame.subscription}': ${failure.message}`);
      this.#endSubscription(subscription, failure);
    }
  }

  /* Ends a subscription: it gets no more messages and is not restored. */
  #endSubscription(subscription, failure) {
    if (!subscription || subscription.over) {
      return;
    }
    subscription.over = true;
    if (this.#subscriptions.get(subscription.fields.subscription) === subscription) {
      this.#subscriptions.delete(subscription.fields.subscription);
    }
    subscription.resolve(failure);
  }

  async #deleteTemporary(name) {
    try {
      await this.request("queue.delete", { queue: name });
      this.#temporaries.delete(name);
    } catch (failure) {
      if (failure.code !== UNAVAILABLE) {
        throw failure;
      }
    }
  }

  #endTemporary(name, failure) {
    this.#temporaries.get(name)?.resolve(failure);
    this.#temporaries.delete(name);
  }

  #endConsumer(id, failure) {
    const consumer = this.#consumers.get(id);
    if (consumer) {
      this.#consumers.delete(id);
      console.warn(`MPREG: the node has ended consumer '${id}': ${failure.message}`);
      consumer.resolve(failure);
    }
  }

  async #delivery(frame) {
    const consumer = this.#consumers.get(frame.consumer);
    if (!consumer) {
      // The consumer was closed while the delivery was in flight.
      this.#releaseDelivery(frame);
      return;
    }
    const id = frame.delivery;
    const nack = (refusal = {}) => this.request("queue.nack", { ...refusal, delivery: id });
    const delivery = {
      missed: 0,
      redelivered: frame.attempt > 1,
      ...frame,
      carried: carriedOf(frame.headers),
      ack: async () => (await this.request("queue.ack", { delivery: id })).acknowledged > 0,
      nack,
      extend: (ms) => this.request("queue.extend", { delivery: id, ms }),
    };
    try {
      await scoped(correlationOf(frame), contextOf(frame.headers), () => consumer.callback(delivery));
    } catch (failure) {
      console.warn("MPREG: the callback of a consumer failed", failure);
      if (!consumer.fields.autoAck) {
        nack({ reason: String(failure?.message ?? failure), exception: exceptionOf(failure) }).catch(() => {});
      }
    }
  }

  async #invocation(frame) {
    const id = frame.invocation;
    const socket = this.#socket;
    const provided = this.#providers.get(frame.provider);
    const controller = new AbortController();
    const answer = (fields) => {
      this.#running.delete(id);
      // Also after a cancellation, because the undoing of a step waits for the end of its function.
      if (this.#socket === socket) {
        this.request("rpc.return", { ...fields, invocation: id }).catch((failure) => {
          // The function has had its effect, so the node must neither repeat it nor omit its compensation.
          if ("value" in fields && (failure.code === TOO_LARGE || !(failure instanceof MpregError))) {
            answer({ error: { message: String(failure.message), unsendable: true } });
          }
        });
      }
    };
    if (!provided) {
      answer({ error: { message: "the function is no longer provided", type: "MPREG-1006" } });
      return;
    }
    this.#running.set(id, controller);
    try {
      const invocation = {
        ...frame,
        carried: carriedOf(frame.headers),
        signal: controller.signal,
        progress: (percent, step = "") => this.request("rpc.progress", { invocation: id, percent, step }),
      };
      const value = await scoped(frame.correlationId, frame.headers, () => provided.handler(invocation));
      answer({ value: value ?? null });
    } catch (failure) {
      // The dead letter of a call by topic keeps the stack.
      const exception = provided.fields.topics?.length ? exceptionOf(failure) : undefined;
      answer({ error: errorOf(failure), exception });
    }
  }
}
