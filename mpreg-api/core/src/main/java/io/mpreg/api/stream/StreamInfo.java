package io.mpreg.api.stream;

import java.util.List;

/**
 * The retained messages of a stream, and the progress of its consumer groups.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param firstOffset the offset of the oldest retained message; {@code nextOffset} if there is none
 * @param nextOffset the offset that the next message gets
 * @param bytes the size of the retained messages on disk, at one node
 * @param groups the consumer groups, whether or not they have consumers now
 * @param damagedFiles the files in which messages were found unreadable. Readers skip those
 *     messages, and groups count them as missed
 * @since 0.3
 */
public record StreamInfo(
        long firstOffset,
        long nextOffset,
        long bytes,
        List<Group> groups,
        List<String> damagedFiles) {

    public StreamInfo {
        groups = List.copyOf(groups);
        damagedFiles = List.copyOf(damagedFiles);
    }

    /**
     * The progress of one consumer group.
     *
     * @param group its name; empty for the default group
     * @param offset the lowest offset that it has yet to settle; {@code nextOffset} if it has none
     * @param lag the number of retained messages that it has yet to settle
     * @param missed the number of messages that it never got, because the retention removed them
     *     first or their file was damaged
     */
    public record Group(String group, long offset, long lag, long missed) {}
}
