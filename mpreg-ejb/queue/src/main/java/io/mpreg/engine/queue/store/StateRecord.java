package io.mpreg.engine.queue.store;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.MessageEdit;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHold;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The record format for the states of a message's copies. */
final class StateRecord {

    // Each version adds fields to the one before it. A record is written in the lowest version that
    // has all its fields, so that older releases can read it. Version 1 is only read.
    private static final int FIRST = 1;
    private static final int WITH_ACKNOWLEDGEMENTS = 2;
    private static final int WITH_DEPARTURES = 3;
    private static final int WITH_PAUSES = 4;
    private static final int WITH_HOLDS = 5;
    private static final int WITH_EDIT = 6;

    /**
     * The kind of the note with a dead letter's exception, which is added to its group. A note of
     * the kind 0 has a last error. Earlier releases skip all other kinds.
     */
    private static final int EXCEPTION_NOTE = 128;

    private StateRecord() {}

    /** Encodes the states of the message with this sequence. */
    static byte[] write(long sequence, StoredCopies states) {
        int version = version(states);
        FieldWriter out =
                new FieldWriter().bits8(version).bits64(sequence).bits64(states.finished());
        out.number(states.failed().size());
        states.failed()
                .forEach((group, failures) -> failures(out.number(group), failures, version));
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
        if (version >= WITH_DEPARTURES) {
            receivers(out, states.left());
        }
        if (version >= WITH_PAUSES) {
            out.number(states.failedAt().size());
            states.failedAt()
                    .forEach(
                            (who, failures) ->
                                    failures(
                                            out.text(who.group()).text(who.id()),
                                            failures,
                                            version));
        }
        if (version >= WITH_HOLDS) {
            out.number(states.held().size());
            states.held().forEach((group, hold) -> hold(out.number(group), hold));
        }
        states.edit().ifPresent(edit -> edit(out, edit));
        notes(out, states.failed());
        states.dead()
                .forEach(
                        (group, cause) ->
                                cause.exception().ifPresent(one -> note(out, group, one)));
        return out.toBytes();
    }

    /*
     * Writes each group's last error text and any unfinished move of the message to another queue.
     * These fields come last in the record. Earlier releases stop reading before them, so the
     * fields need no new format version.
     */
    private static void notes(FieldWriter out, Map<Integer, Failures> failed) {
        failed.forEach(
                (group, failures) -> {
                    if (!failures.error().isEmpty() || failures.move().isPresent()) {
                        out.number(group)
                                .text(failures.error())
                                .text(failures.move().map(Failures.Move::target));
                        failures.move().ifPresent(move -> move(out, move));
                    }
                });
    }

    private static void note(FieldWriter out, int group, ExceptionText exception) {
        out.number((long) EXCEPTION_NOTE + group)
                .text(exception.type() + "\n" + exception.stack())
                .text(Optional.empty());
    }

    private static ExceptionText exception(String note) {
        int end = note.indexOf('\n');
        return new ExceptionText(note.substring(0, end), note.substring(end + 1));
    }

    private static void move(FieldWriter out, Failures.Move move) {
        out.bits64(move.id().high())
                .bits64(move.id().low())
                .number(move.age())
                .bits8(move.delayed() ? 1 : 0);
    }

    private static Failures.Move move(FieldReader in, String target) {
        return new Failures.Move(
                target, new Ulid(in.bits64(), in.bits64()), in.number(), in.bits8() != 0);
    }

    private static void notes(
            FieldReader in, Map<Integer, Failures> failed, Map<Integer, DeadLetterCause> dead) {
        while (in.hasMore()) {
            int group = (int) in.number();
            String error = in.text();
            Optional<Failures.Move> move = in.optionalText().map(target -> move(in, target));
            dead.computeIfPresent(
                    group - EXCEPTION_NOTE, (same, bare) -> bare.with(exception(error)));
            failed.computeIfPresent(
                    group,
                    (same, bare) ->
                            new Failures(
                                    bare.count(), bare.retryAge(), error, move, bare.crashes()));
        }
    }

    private static void edit(FieldWriter out, MessageEdit edit) {
        out.number(edit.headers().values().size());
        edit.headers().values().forEach((name, value) -> out.text(name).text(value));
        out.text(edit.payload().map(Payload::contentType));
        edit.payload().ifPresent(payload -> out.sized(payload.bytes()));
    }

    private static MessageEdit edit(FieldReader in) {
        Map<String, String> headers = new HashMap<>();
        for (long i = in.number(); i > 0; i--) {
            headers.put(in.text(), in.text());
        }
        return new MessageEdit(
                new Headers(headers), in.optionalText().map(type -> new Payload(type, in.sized())));
    }

    private static void hold(FieldWriter out, Optional<StoredHold> hold) {
        out.bits8(hold.isPresent() ? 1 : 0);
        hold.ifPresent(
                one ->
                        out.bits64(one.id().transaction().high())
                                .bits64(one.id().transaction().low())
                                .text(one.id().node())
                                .number(one.delivery())
                                .number(one.since()));
    }

    private static Optional<StoredHold> hold(FieldReader in) {
        if (in.bits8() == 0) {
            return Optional.empty();
        }
        HoldId id = new HoldId(new Ulid(in.bits64(), in.bits64()), in.text());
        return Optional.of(new StoredHold(id, in.number(), in.number()));
    }

    private static int version(StoredCopies states) {
        if (states.edit().isPresent()) {
            return WITH_EDIT;
        }
        if (!states.held().isEmpty()) {
            return WITH_HOLDS;
        }
        if (!states.failedAt().isEmpty()
                || states.failed().values().stream().anyMatch(one -> one.retryAge() != 0)) {
            return WITH_PAUSES;
        }
        return states.left().isEmpty() ? WITH_ACKNOWLEDGEMENTS : WITH_DEPARTURES;
    }

    private static void failures(FieldWriter out, Failures failures, int version) {
        out.number(failures.counts());
        if (version >= WITH_PAUSES) {
            out.number(failures.retryAge());
        }
    }

    private static Failures failures(FieldReader in, int version) {
        return Failures.ofCounts(in.number(), version >= WITH_PAUSES ? in.number() : 0);
    }

    private static void receivers(FieldWriter out, List<ConsumerName> all) {
        out.number(all.size());
        all.forEach(who -> out.text(who.group()).text(who.id()));
    }

    static Parsed read(ByteBuffer record) {
        FieldReader in = new FieldReader(record);
        int version = in.bits8();
        if (version < FIRST || version > WITH_EDIT) {
            FieldReader.checkVersion("message's state", version, WITH_EDIT);
        }
        long sequence = in.bits64();
        long finished = in.bits64();
        Map<Integer, Failures> failed = new HashMap<>();
        for (long i = in.number(); i > 0; i--) {
            int group = (int) in.number();
            failed.put(group, failures(in, version));
        }
        Map<Integer, DeadLetterCause> buried = new HashMap<>();
        for (long i = in.number(); i > 0; i--) {
            int group = (int) in.number();
            String reason = in.text();
            int attempts = (int) in.number();
            String lastError = in.text();
            buried.put(group, new DeadLetterCause(reason, attempts, lastError, in.bits64()));
        }
        List<ConsumerName> acknowledged =
                version >= WITH_ACKNOWLEDGEMENTS ? receivers(in) : List.of();
        List<ConsumerName> left = version >= WITH_DEPARTURES ? receivers(in) : List.of();
        Map<ConsumerName, Failures> failedAt = new HashMap<>();
        for (long i = version >= WITH_PAUSES ? in.number() : 0; i > 0; i--) {
            failedAt.put(new ConsumerName(in.text(), in.text()), failures(in, version));
        }
        Map<Integer, Optional<StoredHold>> held = new HashMap<>();
        for (long i = version >= WITH_HOLDS ? in.number() : 0; i > 0; i--) {
            held.put((int) in.number(), hold(in));
        }
        Optional<MessageEdit> edit =
                version >= WITH_EDIT ? Optional.of(edit(in)) : Optional.empty();
        notes(in, failed, buried);
        return new Parsed(
                sequence,
                new StoredCopies(
                        finished, failed, buried, acknowledged, left, failedAt, held, edit));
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
