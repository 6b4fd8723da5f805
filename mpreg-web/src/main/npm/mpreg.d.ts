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
export declare function correlated<T>(correlationId: string | undefined, action: () => T): T;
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
export declare function carrying<T>(values: Record<string, string | undefined>, action: () => T): T;
/** The topics of the node's events: `controlTopics.queueDlq("orders.eu")`. A value that is left out gives a wildcard. */
export declare const controlTopics: Readonly<{
    rpcCommandStarted: (...values: any[]) => any;
    rpcCommandProgress: (...values: any[]) => any;
    rpcCommandCompleted: (...values: any[]) => any;
    rpcCommandFailed: (...values: any[]) => any;
    rpcFunctionCompleted: (...values: any[]) => any;
    rpcFunctionFailed: (...values: any[]) => any;
    rpcLevelStarted: (...values: any[]) => any;
    rpcLevelCompleted: (...values: any[]) => any;
    rpcDependencyResolved: (...values: any[]) => any;
    queueEnqueued: (...values: any[]) => any;
    queueProcessing: (...values: any[]) => any;
    queueCompleted: (...values: any[]) => any;
    queueFailed: (...values: any[]) => any;
    queueDlq: (...values: any[]) => any;
    queueBound: (...values: any[]) => any;
    queueUnbound: (...values: any[]) => any;
    subscriptionCreated: (...values: any[]) => any;
    subscriptionDeleted: (...values: any[]) => any;
    subscriptionFailed: (...values: any[]) => any;
    cacheInvalidation: (...values: any[]) => any;
    cacheCoordination: (...values: any[]) => any;
    cacheGossip: (...values: any[]) => any;
    cacheEvents: (...values: any[]) => any;
    cacheChanges: (...values: any[]) => any;
    cacheAnalytics: (...values: any[]) => any;
    cacheFederationSync: (...values: any[]) => any;
    clusterJoin: (...values: any[]) => any;
    clusterLeave: (...values: any[]) => any;
    clusterSync: (...values: any[]) => any;
    clusterCache: (...values: any[]) => any;
    federationForward: (...values: any[]) => any;
    gossipMembership: (...values: any[]) => any;
    monitoringAlert: (...values: any[]) => any;
    securityDenied: (...values: any[]) => any;
}>;
/**
 * References, which may stand anywhere in the arguments of a command and make it wait for their value. Those to events take the
 * options `field`, a path into the value, and `timeoutMs`. An event that is left out means any.
 */
export declare const ref: Readonly<{
    /** The result of a command, or a part of it: `ref.to("order.lines[0]")`. @param {string} path */
    to: (path: string) => {
        $ref: string;
    };
    /** The payload of the first message on a topic pattern. @param {string} pattern @param {EventOptions} [options] */
    event: (pattern: string, options?: EventOptions) => {
        $event: any;
        type: any;
        field: any;
        timeoutMs: any;
    };
    /** The payload of a signal to this workflow. @param {string} name @param {EventOptions} [options] */
    signal: (name: string, { field, timeoutMs }?: EventOptions) => {
        $event: string;
        type: string;
        field: string;
        timeoutMs: number;
    };
    /** The payload of a queue's message: `ref.queue("payments", "completed")`. @param {string} queue @param {string} [event] @param {EventOptions} [options] */
    queue: (queue: string, event?: string, options?: EventOptions) => {
        $event: any;
        type: any;
        field: any;
        timeoutMs: any;
    };
    /** The next value of a cache entry; null if it goes. @param {string} region @param {string} key @param {EventOptions} [options] */
    cache: (region: string, key: string, options?: EventOptions) => {
        $event: any;
        type: any;
        field: any;
        timeoutMs: any;
    };
    /** An event of another cluster: `ref.federation("eu", "join")`. @param {string} cluster @param {string} [event] @param {EventOptions} [options] */
    federation: (cluster: string, event?: string, options?: EventOptions) => {
        $event: any;
        type: any;
        field: any;
        timeoutMs: any;
    };
}>;
/**
 * Returns commands of which each follows the one before it.
 *
 * @param {...(Command | Command[])} commands
 * @returns {Command[]}
 */
export declare function inOrder(...commands: (Command | Command[])[]): Command[];
export type Options = {
    /**
     * the name of the application, for the node
     */
    client?: string;
    /**
     * the release that the program was written for; "0.4" unless set. It sets the
     * defaults of the next eleven options, see docs/reference/editions.md
     */
    compatibility?: "0.2" | "0.3" | "0.4" | "0.5" | "0.6";
    /**
     * whether a persistent name stops refusing publishers after a day without a subscriber
     */
    namesYield?: boolean;
    /**
     * whether consecutive steps that wait for the same pattern need an event each
     */
    oneEventEach?: boolean;
    /**
     * whether a workflow is refused while an absent node may have its id
     */
    strictIds?: boolean;
    /**
     * whether a workflow's `timeoutMs` limits each step, and not all together
     */
    stepTimeouts?: boolean;
    /**
     * whether a step that fails without a refusal is tried again and then waits for an operator
     */
    undoOnPurpose?: boolean;
    /**
     * whether a workflow's result stays for its whole time, however many others end
     */
    keepResults?: boolean;
    /**
     * whether a workflow is refused if a step needs conditions that exclude each other
     */
    noDeadSteps?: boolean;
    /**
     * whether the arguments of `invoke` are always data
     */
    typedReferences?: boolean;
    /**
     * whether a message that a consumer, persistent subscriber or function by topic rejects gets 20 tries over a day
     */
    longRetries?: boolean;
    /**
     * whether a message that a persistent subscriber keeps rejecting becomes a dead letter before the name is full
     */
    setAside?: boolean;
    /**
     * whether a secured node lets only this user call a function that is not `exported`
     */
    privateFunctions?: boolean;
    /**
     * the request timeout; 30 000 unless set
     */
    timeoutMs?: number;
    /**
     * the time that a request waits for a connection; 10 000 unless set
     */
    patienceMs?: number;
    /**
     * the time between two pings; 20 000 unless set
     */
    heartbeatMs?: number;
    /**
     * the wait before the first new attempt to connect; 200 unless set
     */
    firstRetryMs?: number;
    /**
     * the longest such wait; 10 000 unless set
     */
    longestRetryMs?: number;
    /**
     * the limit of requests in flight; 10 000 unless set
     */
    openRequests?: number;
    /**
     * the login at a secured node, with `password`
     */
    user?: string;
    password?: string;
    /**
     * a bearer token in place of these, or a function that gives the current one
     */
    token?: string | (() => string | Promise<string>);
    /**
     * gets a ticket for each connection, where the node is secured: {@link ticket}
     */
    ticket?: () => Promise<string>;
    /**
     * the WebSocket to use, where there is no global one
     */
    WebSocket?: new (url: string, protocols: string[]) => object;
    /**
     * reads a frame; `JSON.parse` unless set, which rounds numbers of more than 15 digits
     */
    parse?: (text: string) => any;
};
export type Message = {
    subscription: string;
    topic: string;
    payload: any;
    headers: Record<string, string>;
    /**
     * the carried values among the headers, by their names
     */
    carried: Record<string, string>;
    messageId: string;
    /**
     * ISO-8601
     */
    timestamp: string;
    /**
     * whether it came from the backlog
     */
    replayed: boolean;
};
export type Delivery = {
    queue: string;
    messageId: string;
    topic: string | null;
    payload: any;
    headers: Record<string, string>;
    /**
     * the carried values among the headers, by their names
     */
    carried: Record<string, string>;
    /**
     * 1 for the first one
     */
    attempt: number;
    /**
     * whether a consumer may have had the message before
     */
    redelivered: boolean;
    timestamp: string;
    /**
     * its place in a stream
     */
    offset?: number;
    /**
     * in a stream, a number that changes when the group is moved: a repeat within one epoch is a redelivery
     */
    epoch?: number;
    /**
     * the messages of a stream that the group has lost since its last delivery; 0 if none
     */
    missed: number;
    /**
     * acknowledges it; false if it was settled before
     */
    ack: () => Promise<boolean>;
    /**
     * rejects it
     */
    nack: (refusal?: {
        action?: "REQUEUE" | "DELAY" | "DEAD_LETTER" | "RELEASE";
        delayMs?: number;
        reason?: string;
        exception?: {
            type: string;
            stack: string;
        };
    }) => Promise<any>;
    /**
     * allows more time
     */
    extend: (ms: number) => Promise<any>;
};
export type PullConsumer = {
    id: string;
    /**
     * resolves as soon as
     * there is a message, with up to `max` (1 unless set); empty if the node had none within `waitMs` (0 unless set). One at a time
     */
    take: (options?: {
        max?: number;
        waitMs?: number;
        signal?: AbortSignal;
    }) => Promise<Delivery[]>;
    /**
     * as for `consume`
     */
    ended: Promise<MpregError | null>;
    /**
     * as for `consume`
     */
    truncated: boolean;
    /**
     * rejects an open take with MPREG-1005
     */
    close: () => Promise<boolean>;
};
export type DurableReceiver = {
    queue: string;
    group?: string;
} | {
    durable: string;
} | {
    function: string;
};
export type Position = "FIRST" | "NEXT" | {
    offset: number;
} | {
    time: Date | string | number;
};
export type StreamPage = {
    messages: {
        offset: number;
        messageId: string;
        topic?: string;
        payload: any;
        headers: Record<string, string>;
        timestamp: string;
    }[];
    /**
     * the offset at which the following page begins
     */
    next: number;
    adjusted: boolean;
};
export type EventOptions = {
    field?: string;
    timeoutMs?: number;
};
export type Command = {
    /**
     * unique in its request
     */
    name: string;
    function: string;
    /**
     * may hold references at any depth: {@link ref}
     */
    args?: any[];
    kwargs?: Record<string, any>;
    /**
     * the commands that must succeed first, besides those that its arguments refer to
     */
    follows?: string[];
    /**
     * the time that it waits after all its commands and events
     */
    delayMs?: number;
    /**
     * the earliest time of its start
     */
    notBefore?: Date | string;
    /**
     * its tries, the first included; `on` names types or codes
     */
    retry?: {
        attempts: number;
        backoffMs?: number;
        on?: string[];
    };
    /**
     * a workflow skips it unless an earlier result fits: `{field: "check.risk", less: 3}`
     */
    when?: object | object[];
    /**
     * undoes it if its submitted request fails
     */
    compensate?: {
        function: string;
        args?: any[];
        kwargs?: Record<string, any>;
    };
};
export type WorkflowState = "WAITING" | "RUNNING" | "COMPENSATING" | "SUCCEEDED" | "FAILED" | "COMPENSATED" | "CANCELLED";
export type Result = {
    requestId: string;
    state: WorkflowState;
    /**
     * the values of the commands that no other depends on
     */
    results: Record<string, any>;
    outcomes: Record<string, {
        status: string;
        value?: any;
        error?: {
            code: string;
            message: string;
            type?: string;
            refusal?: boolean;
        };
    }>;
    compensations?: Result["outcomes"];
    successRate: number;
};
export type WorkflowInfo = {
    requestId: string;
    state: WorkflowState;
    /**
     * whether it needs an operator
     */
    stuck: boolean;
    functions: string[];
    owner: string;
    node: string;
    submittedAt: string;
    endedAt?: string;
};
export type WorkflowStage = {
    number: number;
    round: number;
    begunAt: string;
    stepCount: number;
    steps: string[];
    planningStep?: string;
};
export type WorkflowStages = {
    /**
     * up to ten stages before the present one, oldest first
     */
    trail: WorkflowStage[];
    present: WorkflowStage;
    /**
     * the id of the workflow whose child it is
     */
    parent?: string;
    /**
     * those of the present round
     */
    children: {
        step: string;
        requestId: string;
    }[];
    /**
     * whether no step of the present round is undone any more
     */
    roundIsFinal: boolean;
};
export type StepCall = {
    function: string;
    state: string;
    failures: number;
    stuck: boolean;
    error?: string;
    dueAt?: string;
};
export type Step = {
    name: string;
    level: number;
    dependsOn: string[];
    awaits: string[];
    call: StepCall;
    compensation?: StepCall;
};
export type Invocation = {
    args: any[];
    kwargs: Record<string, any>;
    function: string;
    version: string;
    command: string;
    requestId: string;
    idempotencyKey: string;
    /**
     * the authenticated caller
     */
    principal?: string;
    /**
     * the caller's roles
     */
    roles?: string[];
    /**
     * the call's context; give it to what you publish after an `await`
     */
    headers?: Record<string, string>;
    /**
     * the carried values among the headers, by their names
     */
    carried: Record<string, string>;
    /**
     * the remaining time on arrival
     */
    deadlineMs: number;
    /**
     * aborted when the caller gives up
     */
    signal: AbortSignal;
    /**
     * reports progress
     */
    progress: (percent: number, step?: string) => Promise<any>;
};
export type WarmUp = {
    /**
     * the number of distinct keys
     */
    keys: number;
    /**
     * the number of keys loaded
     */
    loaded: number;
    /**
     * the number of keys that already had a value
     */
    present: number;
    /**
     * the error of each key that failed
     */
    failures: Record<string, any>;
};
export type Registration = {
    id: string;
    /**
     * ends the registration
     */
    close: () => Promise<any>;
};
export type Long = number | bigint;
export type FencedLock = {
    name: string;
    /**
     * rises with every grant, so that a database can refuse a former holder
     */
    fence: Long;
    /**
     * reads the clock, so it is right even where timers are late, as in a hidden tab
     */
    held: boolean;
    /**
     * aborted when the lock is lost or closed; its `reason` is an {@link MpregError}
     */
    signal: AbortSignal;
    /**
     * releases the lock, and never rejects; false if the node did not confirm a release
     */
    close: () => Promise<boolean>;
};
export type LockOptions = {
    /**
     * the time for which the lock outlasts a holder that is gone; 10 000 unless set
     */
    ttlMs?: number;
    /**
     * the time to wait for the lock, which may be `Infinity`
     */
    waitMs?: number;
    /**
     * ends the wait
     */
    signal?: AbortSignal;
};
export type Schedule = {
    /**
     * its name
     */
    schedule: string;
    /**
     * five fields, or six with seconds
     */
    cron?: string;
    /**
     * an interval, in place of `cron`
     */
    everyMs?: number;
    /**
     * that of `cron`, such as `Europe/Berlin`; UTC unless set
     */
    zone?: string;
    /**
     * gets one message for each due time
     */
    queue?: string;
    /**
     * in place of `queue`
     */
    topic?: string;
    payload?: any;
    /**
     * the due times that are sent after an outage; "ONCE" unless set
     */
    missed?: "SKIP" | "ONCE" | "ALL";
    /**
     * for a due time while the previous message is unfinished; "ALLOW" unless set
     */
    overlap?: "SKIP" | "ALLOW";
};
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
export declare class MpregError extends Error {
    code: string;
    details: Record<string, any>;
    /**
     * @param {string} code a stable code such as `MPREG-1404`
     * @param {string} message
     * @param {Record<string, any>} [details]
     */
    constructor(code: string, message: string, details?: Record<string, any>);
}
/**
 * A function's refusal for a business reason. The function throws it, and {@link Mpreg#invoke} rejects with it. It does not count
 * against the function's health, and is tried again only if `retry.on` names its type.
 */
export declare class MpregRefusal extends MpregError {
    type: string;
    reason: string;
    /**
     * @param {string} type the kind of refusal, such as `CardDeclined`
     * @param {string} [reason]
     */
    constructor(type: string, reason?: string);
}
/**
 * Connects to a node; resolves once the first connection is open.
 *
 * @param {string|URL} [url] `ws://HOST:PORT/mpreg/ws`; the node that this module came from unless given
 * @param {Options} [options]
 * @returns {Promise<Mpreg>}
 */
export declare function connect(url?: string | URL, options?: Options): Promise<Mpreg>;
/**
 * Fetches a ticket for the user of this page from the node that served this module. Pass this function as
 * option `ticket`, or `() => ticket({ token })` with the current token.
 *
 * @param {{token?: string}} [options] a bearer token, in place of the browser's own credentials
 * @returns {Promise<string>}
 */
export declare function ticket({ token }?: {
    token?: string;
}): Promise<string>;
/** A client of one node. Make it with {@link connect}. */
export declare class Mpreg {
    #private;
    constructor(url: any, options: any);
    /** `connecting`, `connected` or `closed`. */
    get state(): string;
    /**
     * Notifies a listener of every later change of state.
     *
     * @param {(state: string) => void} listener
     * @returns {() => void} removes the listener
     */
    onState(listener: (state: string) => void): () => void;
    /** Ends the connection and everything that was registered through it, and releases its locks. */
    close(): void;
    /**
     * Sends any operation of the protocol.
     *
     * @param {string} op
     * @param {Record<string, any>} [fields]
     * @param {{timeoutMs?: number}} [options]
     * @returns {Promise<any>} the fields of the reply
     */
    request(op: string, fields?: Record<string, any>, options?: {
        timeoutMs?: number;
    }): Promise<any>;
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
    publish(topic: string, payload?: any, options?: {
        headers?: Record<string, string | number | bigint | boolean>;
        messageId?: string;
        correlationId?: string;
        guarantee?: string;
        priority?: string;
        ttlMs?: number;
        requiredAcks?: number;
    }): Promise<{
        messageId: string;
        correlationId: string;
        matched: number;
        queues?: string[];
        durables?: string[];
        duplicate?: boolean;
    }>;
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
    subscribe(patterns: string | string[], callback: (message: Message) => void, options?: {
        subscription?: string;
        group?: string;
        backlogSeconds?: number;
        sinceMessageId?: string;
        filter?: Record<string, string>;
        credit?: number;
        onSlow?: string;
        keyHeader?: string;
        durable?: string;
        persistent?: boolean;
        shared?: boolean;
        selector?: string;
    }): Promise<Registration & {
        replayed: number;
        truncated: boolean;
        request: (n: number) => Promise<any>;
        ended: Promise<MpregError | null>;
    }>;
    /**
     * Returns the newest message of each matching topic.
     *
     * @param {string} pattern
     * @param {{limit?: number}} [options]
     * @returns {Promise<Message[]>}
     */
    latest(pattern: string, options?: {
        limit?: number;
    }): Promise<Message[]>;
    /**
     * Runs a graph of calls. A {@link ref} among the arguments stands for the result of another command, or for an event.
     *
     * @param {Array<Command & Record<string, any>>} commands
     * @param {{timeoutMs?: number, requestId?: string, correlationId?: string, intermediate?: boolean, summary?: boolean,
     *   progress?: boolean | {topic?: string, everyMs?: number, metadata?: object}, headers?: Record<string, string>,
     *   cacheable?: boolean, priority?: string, deadline?: string, delivery?: string}} [options]
     * @returns {Promise<Result>}
     */
    call(commands: Array<Command & Record<string, any>>, options?: {
        timeoutMs?: number;
        requestId?: string;
        correlationId?: string;
        intermediate?: boolean;
        summary?: boolean;
        progress?: boolean | {
            topic?: string;
            everyMs?: number;
            metadata?: object;
        };
        headers?: Record<string, string>;
        cacheable?: boolean;
        priority?: string;
        deadline?: string;
        delivery?: string;
    }): Promise<Result>;
    /**
     * Calls one function; rejects if it does not succeed, with the type of its failure in `details.type`, or with an
     * {@link MpregRefusal}. The arguments are data, even if they look like references.
     *
     * @param {string} name
     * @param {...any} args
     * @returns {Promise<any>} its value
     */
    invoke(name: string, ...args: any[]): Promise<any>;
    /**
     * Cancels a running request.
     *
     * @param {string} requestId
     * @returns {Promise<boolean>}
     */
    cancel(requestId: string): Promise<boolean>;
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
    register(name: string, handler: (invocation: Invocation) => any, { exported, ...options }?: {
        version?: string;
        functionId?: string;
        resources?: string[];
        tags?: string[];
        idempotent?: boolean;
        concurrency?: number;
        description?: string;
        topics?: string[];
        publishTo?: string;
        exported?: boolean;
    }): Promise<Registration>;
    /**
     * Submits a request that outlives this client and the node; resolves when it is on stable storage. The same request under the
     * same `requestId` runs once, so choose one if you may have to repeat this.
     *
     * @param {Array<Command & Record<string, any>>} commands see {@link inOrder}
     * @param {{requestId?: string, kind?: string, onEnd?: {queue: string} | {topic: string}, deadline?: Date | string, timeoutMs?: number,
     *   [more: string]: any}} [options] `onEnd` gets the result once; `timeoutMs` bounds each call, and `deadline` the whole
     * @returns {Promise<string>} its id
     */
    submit(commands: Array<Command & Record<string, any>>, options?: {
        requestId?: string;
        kind?: string;
        onEnd?: {
            queue: string;
        } | {
            topic: string;
        };
        deadline?: Date | string;
        timeoutMs?: number;
        [more: string]: any;
    }): Promise<string>;
    /**
     * A submitted request.
     *
     * @param {string} requestId
     */
    workflow(requestId: string): {
        /** @returns {Promise<WorkflowInfo & {correlationId: string, reason: string, steps: Step[]} | undefined>} undefined if it is unknown */
        status: () => Promise<(WorkflowInfo & {
            correlationId: string;
            reason: string;
            steps: Step[];
        }) | undefined>;
        /** @returns {Promise<WorkflowStages | undefined>} undefined if it is unknown; needs a node of 0.6.0 */
        stages: () => Promise<WorkflowStages | undefined>;
        /** @returns {Promise<Result | undefined>} undefined until it has ended, and if it is unknown */
        result: () => Promise<Result | undefined>;
        /**
         * Ends one wait for a signal, or keeps the signal until the workflow exists.
         *
         * @param {string} signal
         * @param {any} [payload]
         * @param {{signalId?: string}} [options] a repetition with the same `signalId` succeeds and does nothing
         * @returns {Promise<boolean>} whether a wait has taken it
         */
        signal: (signal: string, payload?: any, { signalId }?: {
            signalId?: string;
        }) => Promise<boolean>;
        /** Makes the calls now that wait for their next try. @returns {Promise<boolean>} whether there were any */
        retry: () => Promise<boolean>;
        /**
         * Goes on without a step that waits, which then has the value null. While the workflow compensates, gives up the
         * step's compensation.
         *
         * @param {string} command
         * @returns {Promise<boolean>} false if the workflow is not open
         */
        skip: (command: string) => Promise<boolean>;
        /**
         * Gives a verdict on a step or its compensation, or edits its arguments.
         *
         * @param {"TRY_NOW"|"EDIT"|"DONE"|"NOT_DONE"|"SKIP"} decision
         * @param {{step?: string, compensation?: boolean, payload?: any, args?: any[], setArgs?: Record<string, any>}} [fields] `payload`
         *   is the value of a step that is done; `args` replaces all positional arguments, and `setArgs` single ones by name or position
         * @returns {Promise<boolean>} false if the workflow is not open, or has nothing to try now
         */
        decide: (decision: "TRY_NOW" | "EDIT" | "DONE" | "NOT_DONE" | "SKIP", fields?: {
            step?: string;
            compensation?: boolean;
            payload?: any;
            args?: any[];
            setArgs?: Record<string, any>;
        }) => Promise<boolean>;
        /** Starts no further step, and runs the compensations that are due. @returns {Promise<boolean>} false if it is not open */
        cancel: () => Promise<boolean>;
    };
    /**
     * Returns a page of the cluster's submitted requests, newest first. `next` is the `cursor` of the following page, and `missing`
     * names the nodes and queues that have not answered.
     *
     * @param {{state?: WorkflowState, stuck?: boolean, kind?: string, from?: Date | string, until?: Date | string, limit?: number,
     *   cursor?: string, carried?: Record<string, string>}} [options] the times are those of the submission; a workflow must
     *   have all `carried` values
     * @returns {Promise<{workflows: WorkflowInfo[], next?: string, counts: Record<string, number>, stuck: number, missing: string[]}>}
     */
    workflows(options?: {
        state?: WorkflowState;
        stuck?: boolean;
        kind?: string;
        from?: Date | string;
        until?: Date | string;
        limit?: number;
        cursor?: string;
        carried?: Record<string, string>;
    }): Promise<{
        workflows: WorkflowInfo[];
        next?: string;
        counts: Record<string, number>;
        stuck: number;
        missing: string[];
    }>;
    /**
     * Creates a queue; false if it exists already. Either of the settings `retainMs` and `retainBytes` makes it a stream.
     * `ratePerSecond` and `maxInFlight` limit its deliveries over all consumers. With `unusedTimeoutMs` it is deleted
     * once it has had no consumer for that time.
     *
     * @param {string} queue
     * @param {{ratePerSecond?: number, maxInFlight?: number} & Record<string, any>} [settings] see `queue.create`
     * @returns {Promise<boolean>}
     */
    createQueue(queue: string, settings?: {
        ratePerSecond?: number;
        maxInFlight?: number;
    } & Record<string, any>): Promise<boolean>;
    /**
     * Creates a queue in memory that only this client consumes from, and to which everybody who knows its name may send. It
     * survives a reconnection to the same node within 30 s. `ended` resolves when it ends: with null if you closed it, else with
     * an error.
     *
     * @param {"FIFO"|"PRIORITY"} [type]
     * @returns {Promise<Registration & {name: string, ended: Promise<MpregError|null>}>}
     */
    createTemporaryQueue(type?: "FIFO" | "PRIORITY"): Promise<Registration & {
        name: string;
        ended: Promise<MpregError | null>;
    }>;
    /**
     * Binds a queue to topic patterns, or replaces the options of their bindings.
     *
     * @param {string} queue
     * @param {string[]} patterns
     * @param {{selector?: string, all?: boolean} & Record<string, any>} [options] see `queue.bind`
     * @returns {Promise<void>}
     */
    bind(queue: string, patterns: string[], options?: {
        selector?: string;
        all?: boolean;
    } & Record<string, any>): Promise<void>;
    /**
     * Sends to a queue; resolves when the message is as safe as the queue's durability says.
     *
     * @param {string} queue
     * @param {any} payload
     * @param {Record<string, any>} [options] see `queue.send`
     * @returns {Promise<{messageId: string, duplicate: boolean, durability: string, offset?: number}>} with `offset` for a stream
     */
    send(queue: string, payload?: any, options?: Record<string, any>): Promise<{
        messageId: string;
        duplicate: boolean;
        durability: string;
        offset?: number;
    }>;
    /**
     * Sends to the queues that are bound to a topic.
     *
     * @param {string} topic
     * @param {any} payload
     * @param {Record<string, any>} [options] see `queue.sendVia`
     * @returns {Promise<{messageId: string, queues: string[], matchedPatterns: string[], strategy: string}>}
     */
    sendVia(topic: string, payload?: any, options?: Record<string, any>): Promise<{
        messageId: string;
        queues: string[];
        matchedPatterns: string[];
        strategy: string;
    }>;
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
    consume(queue: string, callback: (delivery: Delivery) => any, options?: {
        consumer?: string;
        group?: string;
        prefetch?: number;
        autoAck?: boolean;
        from?: Position;
        selector?: string;
        keyAffinity?: boolean;
        longRetries?: boolean;
    }): Promise<Registration & {
        request: (n: number) => Promise<any>;
        ended: Promise<MpregError | null>;
        truncated: boolean;
        start?: {
            offset: number;
            adjusted: boolean;
        };
    }>;
    /**
     * Declares a receiver, so that it never expires and is no orphan. A missing group is created; a name or function must have
     * been registered. The declaration belongs to your user, and outlasts this client.
     *
     * @param {DurableReceiver} receiver
     */
    declare(receiver: DurableReceiver): Promise<void>;
    /**
     * Ends your declaration. The receiver becomes an orphan, unless somebody else declares it.
     *
     * @param {DurableReceiver} receiver
     * @returns {Promise<boolean>} whether you had declared it
     */
    undeclare(receiver: DurableReceiver): Promise<boolean>;
    /**
     * Starts a consumer that gets messages only while it takes them. An open take goes on after a reconnection.
     *
     * @param {string} queue
     * @param {{consumer?: string, group?: string, autoAck?: boolean, exclusive?: boolean, from?: Position, selector?: string,
     *   keyAffinity?: boolean}} [options]
     * @returns {Promise<PullConsumer>}
     */
    openPull(queue: string, options?: {
        consumer?: string;
        group?: string;
        autoAck?: boolean;
        exclusive?: boolean;
        from?: Position;
        selector?: string;
        keyAffinity?: boolean;
    }): Promise<PullConsumer>;
    /**
     * Takes one message, with a pull consumer that ends afterwards. The delivery is to be settled.
     *
     * @param {string} queue
     * @param {{waitMs?: number, signal?: AbortSignal, group?: string, selector?: string}} [options]
     * @returns {Promise<Delivery|undefined>}
     */
    take(queue: string, { waitMs, signal, ...options }?: {
        waitMs?: number;
        signal?: AbortSignal;
        group?: string;
        selector?: string;
    }): Promise<Delivery | undefined>;
    /**
     * Lists a page of waiting messages. With a selector it may be empty although it has a `cursor`.
     *
     * @param {string} queue
     * @param {{limit?: number, cursor?: string, selector?: string, delayed?: boolean}} [options]
     * @returns {Promise<{messages: any[], cursor?: string}>}
     */
    browse(queue: string, options?: {
        limit?: number;
        cursor?: string;
        selector?: string;
        delayed?: boolean;
    }): Promise<{
        messages: any[];
        cursor?: string;
    }>;
    /**
     * Reads a page of a stream, without a group. A short or empty page is not the end; the end is where `next` stays the same.
     *
     * @param {string} queue
     * @param {Position} [from]
     * @param {{limit?: number, pattern?: string}} [options] at most 100 messages of any topic unless set
     * @returns {Promise<StreamPage>}
     */
    read(queue: string, from?: Position, options?: {
        limit?: number;
        pattern?: string;
    }): Promise<StreamPage>;
    /**
     * Moves a group of a stream, also backwards and while it consumes. A missing group is created.
     *
     * @param {string} queue
     * @param {string} group empty for the default group
     * @param {Position} from
     * @returns {Promise<{offset: number, adjusted: boolean}>} where the group goes on
     */
    seek(queue: string, group: string, from: Position): Promise<{
        offset: number;
        adjusted: boolean;
    }>;
    /**
     * Removes a group of a stream; rejects while it has a consumer.
     *
     * @param {string} queue
     * @param {string} group empty for the default group
     * @returns {Promise<boolean>} whether the group existed
     */
    deleteGroup(queue: string, group: string): Promise<boolean>;
    /**
     * Removes waiting messages from a queue, which cancels a delayed one.
     *
     * @param {string} queue
     * @param {string[]} messageIds
     * @returns {Promise<string[]>} the ids of the messages that were waiting
     */
    removeMessages(queue: string, messageIds: string[]): Promise<string[]>;
    /**
     * A region of the cache.
     *
     * @param {string} region
     */
    cache(region: string): {
        /**
         * Creates the region. If it exists, nothing changes, and `differs` names the settings that it does not have.
         *
         * @param {{mode?: "LOCAL"|"INVALIDATION"|"REPLICATED", policy?: string, maxEntries?: number, maxBytes?: number, ttlMs?: number,
         *   maxIdleMs?: number, refreshAfterMs?: number, conflict?: string, withoutMajority?: "AUTO"|"REFUSE"|"SERVE"}} [settings]
         * @returns {Promise<{created: boolean, differs?: Record<string, {has: any, asked: any}>}>}
         */
        configure: (settings?: {
            mode?: "LOCAL" | "INVALIDATION" | "REPLICATED";
            policy?: string;
            maxEntries?: number;
            maxBytes?: number;
            ttlMs?: number;
            maxIdleMs?: number;
            refreshAfterMs?: number;
            conflict?: string;
            withoutMajority?: "AUTO" | "REFUSE" | "SERVE";
        }) => Promise<{
            created: boolean;
            differs?: Record<string, {
                has: any;
                asked: any;
            }>;
        }>;
        /** Returns the value of a key, or undefined. @param {string} key */
        get: (key: string) => Promise<any>;
        /** Returns the value of a key with its metadata, or undefined. @param {string} key */
        entry: (key: string) => Promise<{
            value: any;
            metadata: any;
        }>;
        /**
         * Returns the value of a key, loading and storing it on a miss. An entry older than the region's `refreshAfterMs` is
         * reloaded in the background.
         *
         * @param {string} key
         * @param {(key: string) => any} load makes the value
         * @param {{ttlMs?: number, tags?: string[], dependsOn?: string[]}} [options]
         */
        getOrLoad: (key: string, load: (key: string) => any, options?: {
            ttlMs?: number;
            tags?: string[];
            dependsOn?: string[];
        }) => Promise<any>;
        /** @param {string} key @param {any} value @param {{ttlMs?: number, tags?: string[], dependsOn?: string[], ifAbsent?: boolean}} [options] */
        put: (key: string, value: any, options?: {
            ttlMs?: number;
            tags?: string[];
            dependsOn?: string[];
            ifAbsent?: boolean;
        }) => Promise<any>;
        /** Returns an object with the values of the keys that have an entry. @param {Iterable<string>} keys */
        getAll: (keys: Iterable<string>) => Promise<any>;
        /** Returns the number of stored entries. @param {Record<string, any> | Map<string, any>} entries @param {{ttlMs?: number, tags?: string[], dependsOn?: string[], ifAbsent?: boolean}} [options] */
        putAll: (entries: Record<string, any> | Map<string, any>, options?: {
            ttlMs?: number;
            tags?: string[];
            dependsOn?: string[];
            ifAbsent?: boolean;
        }) => Promise<any>;
        /** Removes an entry and returns whether it existed. @param {string} key */
        remove: (key: string) => Promise<any>;
        /** Returns the number of invalidated entries. @param {string | {key?: string, pattern?: string, tag?: string, dependency?: string}} what a key, or a selector */
        invalidate: (what: string | {
            key?: string;
            pattern?: string;
            tag?: string;
            dependency?: string;
        }) => Promise<any>;
        /** @param {string} key @param {string} operation @param {{expected?: any, value?: any, ttlMs?: number}} [operands] `ttlMs` is the lifetime of a new entry */
        atomic: (key: string, operation: string, operands?: {
            expected?: any;
            value?: any;
            ttlMs?: number;
        }) => Promise<any>;
        /** @param {string} key @param {string} type @param {string} operation @param {{ttlMs?: number, [argument: string]: any}} [operands] `ttlMs` is the lifetime of a new entry */
        structure: (key: string, type: string, operation: string, operands?: {
            ttlMs?: number;
            [argument: string]: any;
        }) => Promise<any>;
        /** @param {string} key @param {{action: "PUT"|"REMOVE"|"KEEP", value?: any, condition?: "ANY"|"ABSENT"|"PRESENT"|"EQUAL", expected?: any, createdTtlMs?: number, updatedTtlMs?: number, renew?: boolean}} change */
        apply: (key: string, change: {
            action: "PUT" | "REMOVE" | "KEEP";
            value?: any;
            condition?: "ANY" | "ABSENT" | "PRESENT" | "EQUAL";
            expected?: any;
            createdTtlMs?: number;
            updatedTtlMs?: number;
            renew?: boolean;
        }) => Promise<any>;
        /** @param {string} key @param {number} ttlMs the entry's lifetime from now on; 0 for no limit */
        touch: (key: string, ttlMs: number) => Promise<any>;
        /** @param {{pattern?: string, limit?: number, cursor?: string}} [options] */
        scan: (options?: {
            pattern?: string;
            limit?: number;
            cursor?: string;
        }) => Promise<any>;
        /**
         * Loads the missing keys, several at a time. A failed key does not stop the others
         * from being loaded.
         *
         * @param {Iterable<string>} keys
         * @param {(key: string) => any} load makes the value of a key
         * @param {{parallelism?: number, put?: object, onProgress?: (state: WarmUp) => void}} [options] four at the same time unless set
         * @returns {Promise<WarmUp>}
         */
        warm: (keys: Iterable<string>, load: (key: string) => any, { parallelism, put, onProgress }?: {
            parallelism?: number;
            put?: object;
            onProgress?: (state: WarmUp) => void;
        }) => Promise<WarmUp>;
        /** Fetches another node's entries of a replicated region. @returns {Promise<{peer?: string, fetched: number, entries: number}>} */
        warmFromPeers: () => Promise<{
            peer?: string;
            fetched: number;
            entries: number;
        }>;
        /**
         * Compares the region between nodes.
         *
         * @param {{repair?: boolean}} [options] whether to repair differences
         * @returns {Promise<{keys: number, agrees: boolean, differences: {key: string, kind: string, node: string}[], more: boolean, repaired: number, nodes: Record<string, number>, silent: string[]}>}
         */
        check: (options?: {
            repair?: boolean;
        }) => Promise<{
            keys: number;
            agrees: boolean;
            differences: {
                key: string;
                kind: string;
                node: string;
            }[];
            more: boolean;
            repaired: number;
            nodes: Record<string, number>;
            silent: string[];
        }>;
        clear: () => Promise<any>;
        /** Removes the region with its entries and settings, and returns whether it existed. */
        removeRegion: () => Promise<any>;
        stats: () => Promise<any>;
    };
    /**
     * Acquires a lock, which has at most one holder in the cluster. The client renews it, also through a reconnection, until it is
     * closed or lost. It is not reentrant.
     *
     * @param {string} name
     * @param {LockOptions} [options] it does not wait unless `waitMs` is set
     * @returns {Promise<FencedLock|null>} null if another holder kept it
     */
    acquireLock(name: string, options?: LockOptions): Promise<FencedLock | null>;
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
    withLock<T>(name: string, action: (lock: FencedLock) => T | Promise<T>, options?: LockOptions): Promise<T>;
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
    lead(name: string, elected: (lock: FencedLock) => any, { ttlMs }?: {
        ttlMs?: number;
    }): Promise<Registration>;
    /** @returns {Promise<{lock: string, holder: string, node: string, fence: Long, waiting: number}[]>} the locks that are held */
    locks(): Promise<{
        lock: string;
        holder: string;
        node: string;
        fence: Long;
        waiting: number;
    }[]>;
    /**
     * Takes a lock from its holder: the lease is not renewed again, and ends with its time.
     *
     * @param {string} lock
     * @returns {Promise<boolean>} whether it had a holder
     */
    revokeLock(lock: string): Promise<boolean>;
    /**
     * A counter of the cluster. It begins at 0, is durable, and gives no value twice.
     *
     * @param {string} counter
     */
    counter(counter: string): {
        /** Adds to the counter. An add that fails without a refusal may have counted. @param {Long} [by] @returns {Promise<Long>} the new value */
        add: (by?: Long) => Promise<Long>;
        /** @returns {Promise<Long>} */
        get: () => Promise<Long>;
        /** Removes the counter, which then begins at 0 again. @returns {Promise<boolean>} whether it existed */
        remove: () => Promise<boolean>;
    };
    /** @returns {Promise<{counter: string, value: Long}[]>} */
    counters(): Promise<{
        counter: string;
        value: Long;
    }[]>;
    /**
     * Creates or replaces a schedule, which sends one message in the cluster for each due time.
     *
     * @param {Schedule} schedule
     * @returns {Promise<boolean>} whether the schedule is new
     */
    putSchedule(schedule: Schedule): Promise<boolean>;
    /** @param {string} schedule @returns {Promise<boolean>} whether the schedule existed */
    removeSchedule(schedule: string): Promise<boolean>;
    /** Keeps a schedule from sending until it is resumed. @param {string} schedule */
    pauseSchedule(schedule: string): Promise<void>;
    /** @param {string} schedule */
    resumeSchedule(schedule: string): Promise<void>;
    /** Sends one additional message of a schedule now. @param {string} schedule @returns {Promise<string>} its due time */
    runSchedule(schedule: string): Promise<string>;
    /**
     * Returns the schedules in the order of their names. `failure` says why one cannot send, and `undeclared` that its `application`
     * no longer declares it.
     *
     * @returns {Promise<(Schedule & {next: string|null, last: string|null, paused: boolean, application?: string, undeclared: boolean,
     *   failure?: string})[]>}
     */
    schedules(): Promise<(Schedule & {
        next: string | null;
        last: string | null;
        paused: boolean;
        application?: string;
        undeclared: boolean;
        failure?: string;
    })[]>;
    /**
     * Returns the events of a timeline, in causal order.
     *
     * @param {string | {correlationId?: string, messageId?: string, trackingId?: string}} what a correlation id, or a selector
     * @returns {Promise<any[]>}
     */
    timeline(what: string | {
        correlationId?: string;
        messageId?: string;
        trackingId?: string;
    }): Promise<any[]>;
    /**
     * Searches the events of all nodes, newest first.
     *
     * @param {{system?: string, type?: string, topic?: string, success?: boolean, node?: string, since?: Date | string,
     *   until?: Date | string, limit?: number, cursor?: string}} [options]
     * @returns {Promise<{events: object[], cursor?: string, unanswered: string[]}>}
     */
    search(options?: {
        system?: string;
        type?: string;
        topic?: string;
        success?: boolean;
        node?: string;
        since?: Date | string;
        until?: Date | string;
        limit?: number;
        cursor?: string;
    }): Promise<{
        events: object[];
        cursor?: string;
        unanswered: string[];
    }>;
    /**
     * Returns the work that each system causes in another.
     *
     * @returns {Promise<{pairs: object[], unanswered: string[]}>}
     */
    pairs(): Promise<{
        pairs: object[];
        unanswered: string[];
    }>;
    /**
     * Returns the operations under way, oldest first.
     *
     * @param {{system?: string, limit?: number}} [options]
     * @returns {Promise<{operations: object[], unanswered: string[]}>}
     */
    active(options?: {
        system?: string;
        limit?: number;
    }): Promise<{
        operations: object[];
        unanswered: string[];
    }>;
    /**
     * Returns the active alerts.
     *
     * @returns {Promise<{alerts: object[], unanswered: string[]}>}
     */
    alerts(): Promise<{
        alerts: object[];
        unanswered: string[];
    }>;
    /**
     * Returns the health and the metrics of each node.
     *
     * @returns {Promise<{members: object[], unanswered: string[]}>}
     */
    members(): Promise<{
        members: object[];
        unanswered: string[];
    }>;
    /**
     * Returns the last requests of this connection or of another, newest first.
     *
     * @param {{session?: string, limit?: number}} [options]
     * @returns {Promise<{requests: object[]}>}
     */
    requests(options?: {
        session?: string;
        limit?: number;
    }): Promise<{
        requests: object[];
    }>;
    /**
     * Returns the receivers of a message on a topic, with reasons.
     *
     * @param {string} topic
     * @param {{kind?: string, guarantee?: string}} [options] a publication without guarantee by default
     */
    explain(topic: string, options?: {
        kind?: string;
        guarantee?: string;
    }): Promise<any>;
    /**
     * Creates or replaces a routing policy.
     *
     * @param {{policy: string, pattern: string, kinds?: string[], priorities?: string[], preferLocal?: boolean, maxHops?: number, maxLatencyMs?: number, maxCost?: number, minReliability?: number, order?: number}} policy
     * @returns {Promise<boolean>} whether the policy is new
     */
    putRoutePolicy(policy: {
        policy: string;
        pattern: string;
        kinds?: string[];
        priorities?: string[];
        preferLocal?: boolean;
        maxHops?: number;
        maxLatencyMs?: number;
        maxCost?: number;
        minReliability?: number;
        order?: number;
    }): Promise<boolean>;
    /** @returns {Promise<boolean>} whether the policy existed */
    removeRoutePolicy(policy: any): Promise<boolean>;
    /** @returns {Promise<any[]>} the groups of replicas, each with its nodes and queues */
    replicaGroups(): Promise<any[]>;
    /**
     * Moves a replicated queue, with the other queues of its group.
     * @param {string} queue
     * @param {string[]} nodes
     * @param {string} [leader]
     * @returns {Promise<string>} the group
     */
    placeReplicas(queue: string, nodes: string[], leader?: string): Promise<string>;
    /**
     * Moves all replicas of a node to other nodes.
     * @param {string} node
     * @returns {Promise<number>} the number of groups that move
     */
    replaceReplicas(node: string): Promise<number>;
    /** @returns {Promise<number>} the number of groups whose nodes or leader change */
    rebalanceReplicas(): Promise<number>;
    /** @returns {Promise<any[]>} the node's policies, in the order of evaluation */
    routePolicies(): Promise<any[]>;
    /** @returns {Promise<Record<string, any>>} the counts and times of the node's router */
    routeStats(): Promise<Record<string, any>>;
    /** @returns {Promise<any[]>} the calls, times and usage of each function */
    callAnalytics(): Promise<any[]>;
    /** @returns {Promise<any>} the links to other clusters, with their statistics and breakers */
    federationStatus(): Promise<any>;
    /** @returns {Promise<any>} the graph of clusters and its routes; `text` and `dot` draw it */
    federationPlan(): Promise<any>;
    /** @returns {Promise<any[]>} the cluster's rules, in the order in which they apply */
    federationRules(): Promise<any[]>;
    /**
     * Creates or replaces a rule that lets traffic leave for other clusters.
     *
     * @param {{rule: string, pattern: string, targets?: string[], kinds?: string[], priority?: number, enabled?: boolean, strategy?: string, stripPrefix?: string, addPrefix?: string}} rule
     * @returns {Promise<boolean>} whether the rule is new
     */
    putFederationRule(rule: {
        rule: string;
        pattern: string;
        targets?: string[];
        kinds?: string[];
        priority?: number;
        enabled?: boolean;
        strategy?: string;
        stripPrefix?: string;
        addPrefix?: string;
    }): Promise<boolean>;
    /** @returns {Promise<boolean>} whether the rule existed */
    removeFederationRule(rule: any): Promise<boolean>;
    /**
     * Keeps the link to a cluster down, or lets it connect again.
     *
     * @param {string} cluster
     * @param {"OPEN"|"RESET"} action
     */
    federationBreaker(cluster: string, action: "OPEN" | "RESET"): Promise<void>;
}
