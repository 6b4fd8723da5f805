package io.mpreg.reactive;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.Publication;
import java.security.SecureRandom;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The queue or topic of an outgoing channel. A <i>request</i> is the {@link QueueMessage} or {@link
 * Publication} for one payload; a payload may be such a request already.
 *
 * <p><b>Threads.</b> For the channel's loop.
 */
final class ChannelTarget {

    private static final String BYTES = "application/octet-stream";

    private final Channels channels;
    private final OutgoingSettings settings;

    private final int idPrefix;
    private long idCounter;
    private boolean heard;

    ChannelTarget(Channels channels, OutgoingSettings settings) {
        this.channels = channels;
        this.settings = settings;
        SecureRandom random = new SecureRandom();
        idPrefix = random.nextInt(1 << 16);
        idCounter = random.nextLong() >>> 1;
    }

    /** Returns the request for a payload. */
    Object request(@Nullable Object payload) {
        if (settings.isTopic() ? payload instanceof QueueMessage : payload instanceof Publication) {
            throw MpregRequestException.field(
                    "payload",
                    settings.description()
                            + (settings.isTopic()
                                    ? " has a topic; use a Publication, not a QueueMessage"
                                    : " has a queue; use a QueueMessage, not a Publication"));
        }
        Object value =
                payload instanceof byte[] bytes ? new Payload(BYTES, bytes.clone()) : payload;
        if (settings.isTopic()) {
            return complete(
                    value instanceof Publication own
                            ? own
                            : Publication.on(settings.name()).payload(value));
        }
        return complete(value instanceof QueueMessage own ? own : QueueMessage.of(value));
    }

    private Publication complete(Publication given) {
        Publication made =
                given.guarantee() == Guarantee.FIRE_AND_FORGET
                        ? given.guarantee(settings.guarantee().orElse(Guarantee.AT_LEAST_ONCE))
                        : given;
        return made.guarantee() == Guarantee.EXACTLY_ONCE && made.messageId().isEmpty()
                ? made.messageId(nextId())
                : made;
    }

    private QueueMessage complete(QueueMessage given) {
        QueueMessage made =
                given.guaranteeSet()
                        ? given
                        : settings.guarantee().map(given::guarantee).orElse(given);
        return made.guarantee() == Guarantee.EXACTLY_ONCE && made.messageId().isEmpty()
                ? made.messageId(nextId())
                : made;
    }

    /**
     * Returns the request that repeats a refused one. A publication that one full queue refuses has
     * reached all other receivers, and must not reach them again with each repetition.
     */
    Object repetition(Object request, MpregException refusal) {
        if (!(request instanceof Publication first)
                || first.guarantee() != Guarantee.AT_LEAST_ONCE) {
            return request;
        }
        Ulid id =
                refusal.details().get("messageId") instanceof String text && Ulid.isValid(text)
                        ? Ulid.parse(text)
                        : first.messageId().orElseGet(this::nextId);
        return first.messageId(id).guarantee(Guarantee.EXACTLY_ONCE);
    }

    private Ulid nextId() {
        return new Ulid((System.currentTimeMillis() << 16) | idPrefix, idCounter++);
    }

    /** Hands a request to the node. This may wait for one. */
    CompletionStage<?> send(Object request) {
        if (request instanceof QueueMessage message) {
            return channels.client().queues().sendAsync(settings.name(), message);
        }
        heard = heard || !channels.missesPublications();
        if (!heard) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the incoming channels of the application have not reached a node yet, and would miss the publication");
        }
        return channels.client().topics().publishAsync((Publication) request);
    }
}
