package io.mpreg.engine.consensus.log;

import io.mpreg.engine.consensus.spi.EntryContent;
import org.jspecify.annotations.Nullable;

/** A log entry on the heap: its content while it is new, afterwards only its position. */
public final class EntryHandle {
    final EntryContent.Kind kind;
    final int attachments;
    long index;
    int term;
    long position;
    @Nullable EntryContent content;

    /** Creates an entry that is not in the log yet. */
    public EntryHandle(EntryContent content) {
        this(content.kind(), content.attachments().size());
        this.content = content;
    }

    EntryHandle(EntryContent.Kind kind, int attachments) {
        this.kind = kind;
        this.attachments = attachments;
    }

    static EntryHandle stored(RecordHead head, long position) {
        EntryHandle entry =
                new EntryHandle(
                        EntryContent.Kind.of(head.detail() & 0xFF), head.detail() >>> Byte.SIZE);
        entry.index = head.key();
        entry.term = head.number();
        entry.position = position;
        return entry;
    }

    public EntryContent.Kind kind() {
        return kind;
    }

    public long index() {
        return index;
    }

    public int term() {
        return term;
    }

    public boolean hasAttachments() {
        return attachments > 0;
    }
}
