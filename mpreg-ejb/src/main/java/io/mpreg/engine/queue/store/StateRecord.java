package io.mpreg.engine.queue.store;

import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.StoredCopies;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The record format for the states of a message's copies. */
final class StateRecord {

    private static final int VERSION = 3;

    /** The version without addressees that have left; still written if there are none. */
    private static final int EARLIER = 2;

    /** The version that also lacks acknowledgements. */
    private static final int FIRST = 1;

    private StateRecord() {}

    /** Encodes the states of the message with this sequence. */
    static byte[] write(long sequence, StoredCopies states) {
        int version = states.left().isEmpty() ? EARLIER : VERSION;
        FieldWriter out =
                new FieldWriter().bits8(version).bits64(sequence).bits64(states.finished());
        out.number(states.failed().size());
        states.failed().forEach((group, times) -> out.number(group).number(times));
        out.number(states.dead().size());
        states.dead()
                .forEach(
                        (group, cause) ->
                                out.number(group)
                                        .text(cause.reason())
                                        .number(cause.attempts())
                                        .text(cause.lastError())
                                        .bits64(cause.diedAt()));
        receivers(out, states.acknowledged());
        if (version == VERSION) {
            receivers(out, states.left());
        }
        return out.toBytes();
    }

    private static void receivers(FieldWriter out, List<ConsumerName> all) {
        out.number(all.size());
        all.forEach(who -> out.text(who.group()).text(who.id()));
    }

    static Parsed read(ByteBuffer record) {
        FieldReader in = new FieldReader(record);
        int version = in.bits8();
        if (version != FIRST && version != EARLIER) {
            RecordVersions.check("message's state", version, VERSION);
        }
        long sequence = in.bits64();
        long finished = in.bits64();
        Map<Integer, Integer> failed = new HashMap<>();
        for (long i = in.number(); i > 0; i--) {
            int group = (int) in.number();
            failed.put(group, (int) in.number());
        }
        Map<Integer, DeadLetterCause> buried = new HashMap<>();
        for (long i = in.number(); i > 0; i--) {
            int group = (int) in.number();
            String reason = in.text();
            int attempts = (int) in.number();
            String lastError = in.text();
            buried.put(group, new DeadLetterCause(reason, attempts, lastError, in.bits64()));
        }
        List<ConsumerName> acknowledged = version == FIRST ? List.of() : receivers(in);
        List<ConsumerName> left = version == VERSION ? receivers(in) : List.of();
        return new Parsed(sequence, new StoredCopies(finished, failed, buried, acknowledged, left));
    }

    private static List<ConsumerName> receivers(FieldReader in) {
        List<ConsumerName> all = new ArrayList<>(0);
        for (long i = in.number(); i > 0; i--) {
            all.add(new ConsumerName(in.text(), in.text()));
        }
        return all;
    }

    /** The states of the copies of a message. */
    record Parsed(long sequence, StoredCopies states) {}
}
