package io.mpreg.ledger;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Routes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/**
 * The fault in which one transaction's sends without keys wait for a full queue. They must arrive
 * as sent, whichever servers relay them.
 */
record Backlog(Expectations expect) {

    /** More than a relay reads at once. */
    private static final int NUMBERS = 500;

    private static final int DEPTH = 100;

    /** Longer than the minute after which any relay of 0.5.0 takes a row. */
    private static final Duration FULL = Duration.ofSeconds(70);

    void make(int node, java.util.function.Consumer<Object> begin) throws Exception {
        Site site = expect.site();
        begin.accept("%d sends at node %d".formatted(NUMBERS, node));
        QueueClient queues = site.client().queues();
        queues.create(QueueSpec.builder(Routes.NUMBERS).maxDepth(DEPTH).build());
        site.sendNumbers(node, NUMBERS);
        site.pass(FULL);
        expect.traffic().post(Entry.PARTNERS);
        expect.promptly("receipts", "TRUE");

        List<Integer> arrived = new CopyOnWriteArrayList<>();
        Consumer reader =
                queues.consume(
                        Routes.NUMBERS,
                        Integer.class,
                        delivery -> {
                            arrived.add(delivery.body());
                            delivery.ack();
                        });
        try (reader) {
            String waiting = "MPREG_OUTBOX WHERE DESTINATION = 'SEND " + Routes.NUMBERS + "'";
            expect.traffic()
                    .within(
                            Traffic.PATIENCE,
                            () -> arrived.size() >= NUMBERS && expect.tables().count(waiting) == 0);
            // A repeat of the last rows would follow now.
            site.pass(Duration.ofSeconds(1));
        }
        if (!arrived.equals(IntStream.range(0, NUMBERS).boxed().toList())) {
            expect.findings().add(new Violation("not as sent", runs(arrived).toString()));
        }
    }

    /** Returns the runs of consecutive numbers, such as {@code 0-9}. */
    private static List<String> runs(List<Integer> numbers) {
        List<String> runs = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= numbers.size(); end++) {
            if (end == numbers.size() || numbers.get(end) != numbers.get(end - 1) + 1) {
                runs.add(numbers.get(start) + "-" + numbers.get(end - 1));
                start = end;
            }
        }
        return runs;
    }
}
