package io.mpreg.api;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The stable codes of MPREG's errors. A code never changes its meaning.
 *
 * @since 0.1
 */
public enum ErrorCode {

    /**
     * The function has no provider with the required version and resources.
     *
     * <p>Remedy: The message names the nearest candidates and why each did not fit. Deploy a
     * provider, or correct name, version or resources.
     */
    UNKNOWN_FUNCTION("MPREG-1001"),

    /**
     * A request has a duplicate or empty name, an unknown reference, a cycle or too many commands.
     * Nothing ran.
     *
     * <p>Remedy: Correct the command in {@code details.command}.
     */
    BAD_GRAPH("MPREG-1002"),

    /**
     * The function threw an exception, or a loader of the cache did.
     *
     * <p>Remedy: See the function's message and {@code type}, and its stack trace in the log of the
     * node that ran it. A business refusal ({@code MpregRefusalException}) is not logged. With the
     * type {@code mpreg:unsendable-value} the function has run, but its value is too large or
     * cannot be encoded.
     */
    EXECUTION_FAILED("MPREG-1003"),

    /**
     * A call, or an event that it waited for, timed out.
     *
     * <p>Remedy: The timeline shows what was slow. Raise the timeout of the command or request.
     */
    CALL_TIMED_OUT("MPREG-1004"),

    /**
     * The caller cancelled the call, or its connection ended.
     *
     * <p>Remedy: None.
     */
    CANCELLED("MPREG-1005"),

    /**
     * The provider's connection, application or node ended during the call, or its database is
     * unavailable.
     *
     * <p>Remedy: Call again if the function is idempotent. The node retries by itself if the
     * function is declared so.
     */
    PROVIDER_UNREACHABLE("MPREG-1006"),

    /**
     * A reference points to a field or index that the result does not have.
     *
     * <p>Remedy: Correct the path in the message.
     */
    UNRESOLVABLE_REFERENCE("MPREG-1007"),

    /**
     * A field is missing, of the wrong type or out of range.
     *
     * <p>Remedy: See {@code details.field} and {@code details.reason}.
     */
    BAD_REQUEST("MPREG-1400"),

    /**
     * Credentials are missing, wrong or expired.
     *
     * <p>Remedy: Configure credentials, or tickets for a page. See {@code docs/how-to/secure.md}.
     */
    NOT_AUTHENTICATED("MPREG-1401"),

    /**
     * The caller lacks a permission or a role, or the name is below the reserved {@code mpreg.}
     * prefix.
     *
     * <p>Remedy: Ask for {@code details.role}, or for a rule that allows {@code details.action} on
     * {@code details.name}, or narrow a wildcard.
     */
    FORBIDDEN("MPREG-1403"),

    /**
     * The queue, delivery, provider or session does not exist, or not any more.
     *
     * <p>Remedy: Create it, or correct the name. A delivery ends when its time is up.
     */
    NOT_FOUND("MPREG-1404"),

    /**
     * No reply came in time. Whether the operation took effect is unknown.
     *
     * <p>Remedy: Repeat it with the same message id or dedupe id.
     */
    TIMED_OUT("MPREG-1408"),

    /**
     * An id is in use, a function is registered twice, a queue has an exclusive consumer, or
     * another subscriber has taken the durable name. Or the caller's transaction can no longer
     * commit.
     *
     * <p>Remedy: Choose another id, or close what is there.
     */
    CONFLICT("MPREG-1409"),

    /**
     * A payload exceeds {@code mpreg.transport.max-payload}. Or the request was carried out, but
     * its reply is too long.
     *
     * <p>Remedy: Send less, or raise the limit in the message. For a reply, ask for less, as the
     * message proposes.
     */
    PAYLOAD_TOO_LARGE("MPREG-1413"),

    /**
     * A queue is full ("capacity"), the node is short of memory, another limit is reached, or the
     * breaker of the connection is open ({@code details.breaker}). Nothing was carried out, except
     * that a message by topic may still reach some of its receivers. Or a {@code DISCONNECT}
     * subscription was too slow.
     *
     * <p>Remedy: Try again after {@code details.retryAfterMs}, consume faster, or raise the limit
     * in the message.
     */
    LIMIT_REACHED("MPREG-1429"),

    /**
     * The node failed.
     *
     * <p>Remedy: Find the incident id of the message in the log, and report it.
     */
    INTERNAL("MPREG-1500"),

    /**
     * No node was found, it is starting or stopping, or a queue has no owner.
     *
     * <p>Remedy: The message says where the client looked, and why there is no connection.
     */
    UNAVAILABLE("MPREG-1503"),

    /**
     * Configuration values are wrong, or a variable is not set. Node or client do not start. An
     * unusable outbox fails each joined send.
     *
     * <p>Remedy: The message lists every problem with its key.
     */
    BAD_CONFIGURATION("MPREG-2001"),

    /**
     * A value does not fit the type that the receiver asks for, such as {@code 1.5} for an {@code
     * int}. Or a value or a declared type has no JSON form, so that the send or deployment fails.
     *
     * <p>Remedy: The message names the type, {@code details.field} the part of the value. See
     * {@code docs/how-to/payloads.md}.
     */
    CONVERSION("MPREG-2002"),

    /**
     * The disk failed, or files were deleted while the node ran, or the outbox's database failed.
     * The message was not taken.
     *
     * <p>Remedy: Check the disk, then restart the node. See {@code docs/how-to/journal.md}.
     */
    STORAGE("MPREG-3001"),

    /**
     * A file is damaged or missing, or a newer version wrote it. Nothing was changed.
     *
     * <p>Remedy: Restore a backup, or see {@code docs/how-to/journal.md#verify-and-repair}.
     */
    STORAGE_CORRUPT("MPREG-3002"),

    /**
     * Another process uses the data folder.
     *
     * <p>Remedy: Stop it, or set {@code mpreg.node.data-dir}.
     */
    STORAGE_LOCKED("MPREG-3003"),

    /**
     * The disk is full. Messages can be consumed, not sent.
     *
     * <p>Remedy: Consume, or free space. The node recovers by itself.
     */
    STORAGE_FULL("MPREG-3004"),

    /**
     * The other side violates the protocol.
     *
     * <p>Remedy: Report it with the frame in the log.
     */
    PROTOCOL("MPREG-4001"),

    /**
     * A selector is malformed, or exceeds a limit.
     *
     * <p>Remedy: See {@code details.reason}, and {@code details.position}, which counts characters
     * from 1.
     */
    BAD_SELECTOR("MPREG-1422"),

    /**
     * A region with the policy {@code NO_EVICTION} has no room. The refused entry is unchanged, and
     * a {@code putAll} keeps the entries before it.
     *
     * <p>Remedy: Remove entries, or raise the limit in the message.
     */
    REGION_FULL("MPREG-1507");

    private static final Map<String, ErrorCode> BY_ID = new HashMap<>();

    static {
        for (ErrorCode code : values()) {
            BY_ID.put(code.id, code);
        }
    }

    private final String id;

    ErrorCode(String id) {
        this.id = id;
    }

    /** Returns the code as users see it, such as {@code MPREG-1400}. */
    public String id() {
        return id;
    }

    /** Returns the code with that id, if this version knows it. */
    public static Optional<ErrorCode> of(String id) {
        return Optional.ofNullable(BY_ID.get(id));
    }
}
