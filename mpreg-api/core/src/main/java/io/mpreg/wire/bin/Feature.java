package io.mpreg.wire.bin;

import java.util.List;

/**
 * The optional features of the binary protocol. Each side lists its own in the field {@code
 * features} of {@code hello}; a feature is used only if both support it.
 */
public final class Feature {

    /** Calls, results, invocations and returns in binary form. */
    public static final String CALLS = "calls";

    /** Several deliveries acknowledged by one message. */
    public static final String ACKS = "acks";

    /** Long messages in parts. */
    public static final String PARTS = "parts";

    /** DEFLATE compression of messages, on request. */
    public static final String PACKING = "deflate";

    /** The name of the caller in invocations. */
    public static final String PRINCIPAL = "principal";

    /** Publications, and messages of subscriptions, that refer to the one before in their frame. */
    public static final String REFERENCES = "references";

    /** The client releases unprocessed deliveries itself when it cancels a consumer. */
    public static final String RELEASE = "release";

    /** The roles of the caller in invocations. */
    public static final String ROLES = "roles";

    /** The push {@code node.leaving}, on which the client moves to another node. */
    public static final String LEAVING = "leaving";

    /** Streams: their operations and options, offsets in receipts and deliveries, and pages. */
    public static final String STREAMS = "streams";

    /** The option {@code shared} of a subscription. */
    public static final String SHARED = "shared";

    /** The limits of a queue's deliveries. */
    public static final String THROTTLE = "throttle";

    /** The client reports when its listener has had a delivery from a queue with a rate. */
    public static final String RECEIPTS = "receipts";

    /** The lifetime of an atomic operation's entry, and a region's rule without a majority. */
    public static final String ATOMICS = "atomics";

    /** Workflows: their operations and fields, and the types of failures in binary form. */
    public static final String WORKFLOWS = "workflows";

    /** The option {@code selector} of a subscription. */
    public static final String SELECTORS = "selectors";

    /** The options of a publication's copies, and the selectors of bindings. */
    public static final String COPIES = "copies";

    /** Pull consumers, the selector and key affinity of a consumer, and the options of browsing. */
    public static final String PULL = "pull";

    /** The mark of a first attempt whose message a listener may have had before. */
    public static final String REDELIVERED = "redelivered";

    /** The time after which a queue without consumers is deleted. */
    public static final String UNUSED = "unused";

    /** The signals, kinds and conditions of workflows. */
    public static final String SIGNALS = "signals";

    /** A provider that answers a cancelled invocation too, when its function has ended. */
    public static final String LATE = "late";

    /**
     * The options {@code oneEventEach}, {@code strictIds}, {@code signalId}, {@code keepResults}
     * and {@code undoOnPurpose} of a workflow.
     */
    public static final String WORKFLOW_OPTIONS = "workflowOptions";

    /** The option {@code longRetries} of a consumer. */
    public static final String RETRIES = "retries";

    /** The ordering key of a message in its deliveries. */
    public static final String ORDERING_KEYS = "orderingKeys";

    /** A stream's deliveries and pages in blocks, and acknowledgements in ranges. */
    public static final String BLOCKS = "blocks";

    /** The ordering key of a send in binary form. */
    public static final String KEYED_SENDS = "keyedSends";

    /** All features of this version. */
    public static final List<String> ALL =
            List.of(
                    CALLS,
                    ACKS,
                    PARTS,
                    PACKING,
                    PRINCIPAL,
                    REFERENCES,
                    RELEASE,
                    ROLES,
                    LEAVING,
                    STREAMS,
                    SHARED,
                    THROTTLE,
                    RECEIPTS,
                    PULL,
                    REDELIVERED,
                    ATOMICS,
                    WORKFLOWS,
                    SELECTORS,
                    COPIES,
                    UNUSED,
                    SIGNALS,
                    LATE,
                    RETRIES,
                    WORKFLOW_OPTIONS,
                    ORDERING_KEYS,
                    BLOCKS,
                    KEYED_SENDS);

    private Feature() {}
}
