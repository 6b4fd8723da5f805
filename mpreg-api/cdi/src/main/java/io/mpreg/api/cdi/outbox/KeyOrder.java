package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import io.mpreg.api.cdi.outbox.WriterRows.Line;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rule that a row with a key waits while the table has an earlier row with that key which may
 * reach the same receiver. A row leaves the table only when its queue has the message, so the queue
 * gets a key's messages in the order of {@code SEQ}, whichever servers send them.
 *
 * <p>Later rows for the destination of a waiting row wait too. With {@code passesKeys}, only those
 * of its key do, if the cause is a row of another writer.
 *
 * @param passesKeys see {@link io.mpreg.api.edition.EditionOption#OUTBOX_PASSES_KEYS}
 */
record KeyOrder(WriterRows table, SharedReceivers receivers, DueRows due, boolean passesKeys) {

    /** The most combinations of writer, key and destination. A row behind further ones waits. */
    private static final int MAX_LINES = 5000;

    /** The key of a row that was not examined, which may be any. */
    private static final String ANY = "";

    /**
     * A row that stays in the table for now.
     *
     * @param destination {@link #ANY} if that is not known either
     * @param foreign true if it is another writer's, or waits only for such a row
     */
    private record Earlier(long sequence, String destination, boolean foreign) {}

    /** Returns the rows of a batch that may go, and lets the others wait. */
    List<OutboxRow> ready(List<OutboxRow> batch) {
        List<OutboxRow> keyed =
                batch.stream().filter(row -> !row.key().equals(RowOrigin.NO_KEY)).toList();
        if (keyed.isEmpty()) {
            return batch;
        }
        Map<String, List<Earlier>> ahead = earlier(batch, keyed);
        if (ahead.isEmpty()) {
            return batch;
        }
        List<OutboxRow> ready = new ArrayList<>();
        Set<String> stopped = new HashSet<>();
        for (OutboxRow row : batch) {
            String destination = row.head.destination();
            Optional<Earlier> cause = cause(row, ahead);
            if (cause.isEmpty() && !stopped.contains(destination)) {
                ready.add(row);
                continue;
            }
            boolean alone =
                    !stopped.contains(destination)
                            && passesKeys
                            && cause.orElseThrow().foreign
                            && !row.head.isOld()
                            && due.pauseKey(row.head);
            if (!alone && stopped.add(destination)) {
                due.pause(row.head);
            }
            ahead.computeIfAbsent(row.key(), any -> new ArrayList<>())
                    .add(new Earlier(row.head.sequence(), destination, alone));
        }
        return ready;
    }

    /** Returns a row that must go first; one of this writer if there is any. */
    private Optional<Earlier> cause(OutboxRow row, Map<String, List<Earlier>> ahead) {
        if (row.key().equals(RowOrigin.NO_KEY)) {
            return Optional.empty();
        }
        return Stream.of(row.key(), ANY)
                .flatMap(key -> ahead.getOrDefault(key, List.of()).stream())
                .filter(other -> other.sequence < row.head.sequence())
                .filter(
                        other ->
                                other.destination.equals(ANY)
                                        || receivers.mayShare(
                                                other.destination, row.head.destination()))
                .min(Comparator.comparing(Earlier::foreign));
    }

    /** Returns by key the first rows of the table that are not in the batch. */
    private Map<String, List<Earlier>> earlier(List<OutboxRow> batch, List<OutboxRow> keyed) {
        long last = keyed.get(keyed.size() - 1).head.sequence();
        Set<String> keys = keyed.stream().map(OutboxRow::key).collect(Collectors.toSet());
        List<Line> lines =
                table.database()
                        .single(connection -> table.linesBefore(connection, last, keys, MAX_LINES));
        Set<Long> inBatch =
                batch.stream().map(row -> row.head.sequence()).collect(Collectors.toSet());
        Map<String, List<Earlier>> ahead = new HashMap<>();
        List<Line> old = new ArrayList<>();
        for (Line line : lines) {
            if (inBatch.contains(line.sequence())) {
                continue;
            }
            if (RowOrigin.isOld(line.origin())) {
                old.add(line);
            } else {
                add(ahead, RowOrigin.key(line.origin()), line);
            }
        }
        if (lines.size() == MAX_LINES) {
            add(ahead, ANY, new Line(lines.get(MAX_LINES - 1).sequence(), table.writer(), ANY));
        }
        old.removeIf(
                line ->
                        keyed.stream()
                                .noneMatch(
                                        row ->
                                                receivers.mayShare(
                                                        line.destination(),
                                                        row.head.destination())));
        if (!old.isEmpty()) {
            addOld(ahead, old, last, inBatch);
        }
        return ahead;
    }

    /* Only their bodies have the keys of old rows. One batch of them is read. */
    private void addOld(
            Map<String, List<Earlier>> ahead, List<Line> lines, long last, Set<Long> inBatch) {
        int named = Math.min(lines.size(), OutboxTable.BATCH_ROWS);
        List<String> destinations =
                lines.subList(0, named).stream().map(Line::destination).distinct().toList();
        Database database = table.database();
        List<Head> found = database.single(open -> table.oldBefore(open, last, destinations));
        List<Head> heads = found.stream().filter(row -> !inBatch.contains(row.sequence())).toList();
        Map<Long, String> keys = new HashMap<>();
        database.single(open -> table.read(open, heads, any -> {}))
                .forEach(row -> keys.put(row.head.sequence(), row.key()));
        for (Head head : heads) {
            Line line = new Line(head.sequence(), head.origin(), head.destination());
            add(ahead, keys.getOrDefault(head.sequence(), ANY), line);
        }
        long examined =
                found.size() < OutboxTable.BATCH_ROWS
                        ? Long.MAX_VALUE
                        : found.get(found.size() - 1).sequence();
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            long unread = i < named ? Math.max(examined, line.sequence()) : line.sequence();
            add(ahead, ANY, new Line(unread, line.origin(), line.destination()));
        }
    }

    private void add(Map<String, List<Earlier>> ahead, String key, Line line) {
        boolean foreign =
                !RowOrigin.writer(line.origin()).equals(table.writer())
                        || due.waitsForKey(line.destination(), line.origin());
        ahead.computeIfAbsent(key, any -> new ArrayList<>())
                .add(new Earlier(line.sequence(), line.destination(), foreign));
    }
}
