package io.mpreg.engine.queue.cluster.move;

import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.queue.spi.StreamStore;

/**
 * The question what the home of a stream has at an offset.
 *
 * @param id the id of the asker's part of the stream
 */
record LogProbe(String queue, long id, long offset) {

    static final BodyCodec<LogProbe> CODEC =
            BodyCodec.binary(
                    (probe, out) -> out.text(probe.queue).fixed(probe.id).number(probe.offset),
                    in -> new LogProbe(in.text(), in.fixed(), in.number()));

    /** Returns the id and send time of the message at an offset; empty if there is none. */
    static String identity(StreamStore log, long offset) {
        StringBuilder identity = new StringBuilder();
        log.read(
                offset,
                1,
                1,
                (found, head, content) -> {
                    if (found == offset) {
                        identity.append(head.id()).append(' ').append(head.sentAt());
                    }
                });
        return identity.toString();
    }

    /**
     * The home's answer.
     *
     * @param first with {@code next}, its retained offsets; none if it is no copy of the same log
     * @param identity as of {@link #identity}
     */
    record Answer(long first, long next, String identity) {
        static final Answer UNRELATED = new Answer(0, 0, "");

        static final BodyCodec<Answer> CODEC =
                BodyCodec.binary(
                        (one, out) -> out.number(one.first).number(one.next).text(one.identity),
                        in -> new Answer(in.number(), in.number(), in.text()));
    }
}
