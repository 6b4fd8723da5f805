package io.mpreg.engine.session.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.json.JsonWriter;

/**
 * The notice that a consumer's queue was deleted, or that an operator or a rule has disconnected
 * it. It follows the last delivery.
 */
record ConsumerEnded(ConsumerFeed feed, MpregException why) implements Outgoing {

    private static final int ENVELOPE = 140;
    private static final String DELETED = "DELETED";

    @Override
    public int size() {
        return ENVELOPE
                + feed.id().length()
                + String.valueOf(why.getMessage()).length()
                + SizeEstimate.of(why.details());
    }

    @Override
    public boolean isWanted() {
        return feed.isLive();
    }

    @Override
    public void write(JsonWriter out) {
        feed.endWritten();
        out.begin()
                .field("op", "consumer.ended")
                .field("consumer", feed.id())
                .field("reason", isDisconnected() ? "DISCONNECTED" : DELETED)
                .field("code", why.code().id())
                .field("message", why.getMessage())
                .field("details", why.details())
                .end();
    }

    /* A consumer that started while its queue had no owner learns only now that its position is refused. */
    private boolean isDisconnected() {
        return why.code() == ErrorCode.CONFLICT
                || why.code() == ErrorCode.FORBIDDEN
                || why.code() == ErrorCode.BAD_REQUEST
                || why.code() == ErrorCode.BAD_SELECTOR;
    }
}
