package io.mpreg.engine.gate;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.json.Utf8;
import java.util.Map;

/**
 * The one gate that every request passes before it reaches a system.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Gate {

    private static final String OWN_QUEUES = "mpreg.";
    private static final int MAX_HEADERS = 1_000;
    private static final int MAX_HEADER_CHARACTERS = 128 << 10;
    private static final int MAX_CORRELATION_LENGTH = 256;

    private final GateSettings settings;

    public Gate(GateSettings settings) {
        this.settings = settings;
    }

    /**
     * Lets a message pass that is to be published or sent on a topic.
     *
     * @throws io.mpreg.api.MpregAccessException {@link ErrorCode#FORBIDDEN} below {@code mpreg.},
     *     where only the node publishes
     */
    public void admitPublish(Caller caller, TopicName topic) {
        if (topic.isControl() && caller.origin() != Caller.Origin.NODE) {
            throw MpregException.of(
                    ErrorCode.FORBIDDEN,
                    "topic '"
                            + topic
                            + "' belongs to the control plane: only the node publishes below"
                            + " 'mpreg.'; choose a topic that begins otherwise",
                    Map.of("topic", topic.value()));
        }
    }

    /**
     * Lets a request pass that changes a queue, sends to it or consumes from it.
     *
     * @throws io.mpreg.api.MpregAccessException {@link ErrorCode#FORBIDDEN} below {@code mpreg.},
     *     where the node keeps what is its own
     */
    public void admitQueue(Caller caller, String queue) {
        if (queue.startsWith(OWN_QUEUES) && caller.origin() != Caller.Origin.NODE) {
            throw MpregException.of(
                    ErrorCode.FORBIDDEN,
                    "queue '"
                            + queue
                            + "' belongs to the node: only it works with queues below 'mpreg.';"
                            + " choose a name that begins otherwise",
                    Map.of("queue", queue));
        }
    }

    /**
     * Lets the headers of a message pass.
     *
     * @throws MpregRequestException {@link ErrorCode#BAD_REQUEST} if they are too many or too long,
     *     or if not every client could read them
     */
    public void admitHeaders(Caller caller, Headers headers) {
        Map<String, String> all = headers.values();
        if (all.isEmpty()) {
            return;
        }
        if (all.size() > MAX_HEADERS) {
            throw MpregRequestException.field(
                    "headers", "there are " + all.size() + ", at most " + MAX_HEADERS + " may be");
        }
        long characters = 0;
        for (Map.Entry<String, String> header : all.entrySet()) {
            characters += header.getKey().length() + header.getValue().length();
            // What came over a connection was read as UTF-8, which cannot say it.
            if (caller.origin() != Caller.Origin.REMOTE
                    && (Utf8.hasHalf(header.getKey()) || Utf8.hasHalf(header.getValue()))) {
                throw MpregRequestException.field(
                        "headers", "'" + header.getKey() + "' has half a character");
            }
        }
        if (characters > MAX_HEADER_CHARACTERS) {
            throw MpregRequestException.field(
                    "headers",
                    "they have "
                            + characters
                            + " characters, at most "
                            + MAX_HEADER_CHARACTERS
                            + " may be");
        }
        String correlation = all.get(Headers.CORRELATION_ID);
        if (correlation != null && correlation.length() > MAX_CORRELATION_LENGTH) {
            throw MpregRequestException.field(
                    Headers.CORRELATION_ID,
                    "it has "
                            + correlation.length()
                            + " characters, at most "
                            + MAX_CORRELATION_LENGTH
                            + " may be");
        }
    }

    /**
     * Lets a payload pass.
     *
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#PAYLOAD_TOO_LARGE}
     */
    public void admitPayload(Payload payload) {
        if (payload.sizeBound() > settings.maxPayload()) {
            admitSize(payload.size());
        }
    }

    /** Whether a payload may have that many bytes. */
    public boolean holds(long bytes) {
        return bytes <= settings.maxPayload();
    }

    /**
     * Lets a payload of that many bytes pass, before it is built.
     *
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#PAYLOAD_TOO_LARGE}
     */
    public void admitSize(long bytes) {
        if (bytes > settings.maxPayload()) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "the payload has "
                            + bytes
                            + " bytes, at most "
                            + settings.maxPayload()
                            + " may be (mpreg.transport.max-payload)",
                    Map.of("limit", settings.maxPayload(), "bytes", bytes));
        }
    }
}
