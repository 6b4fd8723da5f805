package io.mpreg.engine.consensus.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/** The content of a log entry. */
@SuppressWarnings("ArrayRecordComponent") // The body is neither copied nor compared.
public record EntryContent(Kind kind, byte[] body, List<Attachment> attachments) {
    /** The approximate cost of a record beyond its bytes. */
    private static final int OVERHEAD = 192;

    /** The kinds of entries. Their ordinals are stored. */
    public enum Kind {
        /** Commands of the state machine. */
        COMMANDS,
        /** The first entry of a leader. */
        NEW_TERM,
        /** A change of the members. */
        MEMBERS,
        /** An operator's {@link Placement}. */
        PLACEMENT;

        private static final List<Kind> ALL = List.of(values());

        public static Kind of(int ordinal) {
            if (ordinal >= ALL.size()) {
                throw UnknownFormat.of("kind of entry", ordinal);
            }
            return ALL.get(ordinal);
        }
    }

    /** Returns the approximate size in bytes. */
    public long size() {
        long size = (long) OVERHEAD + body.length;
        for (Attachment one : attachments) {
            size += OVERHEAD + one.size();
        }
        return size;
    }

    public void write(BinaryWriter out) {
        out.octet(kind.ordinal()).sized(body);
        out.list(attachments, Attachment::write);
    }

    public static EntryContent read(BinaryReader in) {
        return new EntryContent(Kind.of(in.octet()), in.sized(), in.list(Attachment::read));
    }
}
