package io.mpreg.engine.queue.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Ulid;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** A selector's bookkeeping under the queue's lock. It matches the order numbers that are even. */
class SelectionTest {

    private final CountingLine line = new CountingLine();
    private int overflows;
    private final Selection selection = new Selection(line, () -> overflows++);
    private final TreeSet<CopyPosition> matching = new TreeSet<>();

    /** The most copies that one step has looked at. */
    private int longestStep;

    private void add(CopyPosition position, boolean newest) {
        line.copies.add(position);
        if (position.order() % 2 == 0) {
            matching.add(position);
        }
        selection.entered(position, newest);
    }

    private CopyPosition take() {
        while (true) {
            int before = line.looks;
            CopyPosition front = selection.front(false);
            if (front == null || selection.isMatch(front)) {
                selection.outdate();
                if (front != null) {
                    line.copies.remove(front);
                }
                assertThat(front).isEqualTo(matching.pollFirst());
                return front;
            }
            List<Candidate> batch = selection.scan();
            longestStep = Math.max(longestStep, line.looks - before);
            batch.stream()
                    .map(Candidate::position)
                    .filter(matching::contains)
                    .forEach(selection::matched);
        }
    }

    @Test
    void aSkippedBacklogIsPassedInShortStepsAndCostsNothingAfterwards() {
        for (int i = 0; i < 100_000; i++) {
            add(new CopyPosition(0, 2L * i + 1), true);
        }
        assertThat(line.looks).as("looks of the senders").isZero();

        assertThat(take()).isNull();
        assertThat(longestStep).isLessThan(Selection.SCAN_COPIES + 10);
        assertThat(selection.entries()).isZero();

        line.looks = 0;
        for (int i = 0; i < 300; i++) {
            add(new CopyPosition(i % 3 - 1, 200_000 + 2L * i), true);
            take();
        }
        assertThat(line.looks).isLessThan(300 * 10);
        assertThat(overflows).isZero();
    }

    @Test
    void returnedCopiesThatOthersTakeAgainCauseNoSecondScan() {
        take();
        for (int i = 0; i < 10_000; i++) {
            CopyPosition returned = new CopyPosition(0, 2L * i + 1);
            add(returned, false);
            line.copies.remove(returned);
        }

        assertThat(selection.entries()).isLessThanOrEqualTo(Selection.MAX_ENTRIES);
        assertThat(overflows).isZero();
    }

    @Test
    void beyondItsBoundsItOverlooksNothingAndKeepsTheOrder() {
        Random random = new Random(1);
        List<CopyPosition> taken = new ArrayList<>();
        long order = 0;
        for (int round = 0; round < 400; round++) {
            // Rising priorities leave the earlier matches behind.
            for (int i = 0; i < 60; i++) {
                add(new CopyPosition(round / 2 - random.nextInt(2), order++), true);
            }
            for (int i = round % 100 == 99 ? 3_000 : 1; i > 0 && !matching.isEmpty(); i--) {
                taken.add(take());
            }
            if (round % 200 == 199) {
                taken.forEach(returned -> add(returned, false));
                taken.clear();
            }
            assertThat(selection.entries()).isLessThanOrEqualTo(2 * Selection.MAX_ENTRIES);
        }
        while (!matching.isEmpty()) {
            take();
        }

        assertThat(take()).isNull();
        assertThat(overflows).isGreaterThan(4);
    }

    private static final class CountingLine implements Line {
        final TreeSet<CopyPosition> copies = new TreeSet<>();
        int looks;

        @Override
        public CopyPosition first(CopyPosition from, CopyPosition to) {
            looks++;
            CopyPosition first = copies.ceiling(from);
            return first != null && first.isBefore(to) ? first : null;
        }

        @Override
        public void visit(CopyPosition from, CopyPosition to, Predicate<Candidate> sink) {
            for (CopyPosition position : copies.subSet(from, to)) {
                looks++;
                if (!sink.test(new Candidate(position, 1, new Ulid(1, 1), 0, 0, 100, null))) {
                    return;
                }
            }
        }
    }
}
