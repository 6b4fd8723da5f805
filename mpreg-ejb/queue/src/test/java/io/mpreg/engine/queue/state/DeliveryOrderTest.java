package io.mpreg.engine.queue.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The order of a queue that is deep enough to be packed. */
class DeliveryOrderTest {

    private static final int DEPTH = 2_000;
    private static final int IN_FULL_BLOCK = 1_500;

    private static Copy copy(long order, DeliveryTerms terms) {
        Copy copy =
                new Copy(
                        order << 33,
                        new StoredHead(1, new Ulid(order + 1, -order), order + 2, terms, 8),
                        77,
                        -order - 3,
                        3);
        copy.order = order;
        copy.state = Copy.State.READY;
        return copy;
    }

    private static Copy copy(long order) {
        return copy(order, DeliveryTerms.PLAIN);
    }

    private static List<Copy> all(DeliveryOrder queue) {
        List<Copy> all = new ArrayList<>();
        queue.forEach(all::add);
        return all;
    }

    /** Returns the copy as it comes out of a deep queue of plain copies. */
    private static Copy throughDeepQueue(Copy copy) {
        DeliveryOrder queue = DeliveryOrder.of(false);
        for (int i = 0; i < DEPTH; i++) {
            queue.insert(i == copy.order ? copy : copy(i));
        }
        return all(queue).get((int) copy.order);
    }

    @Test
    void aQueueThatNobodyTakesFromLetsGoOfItsEndedCopies() {
        ReadyCopies ready = new ReadyCopies(false, true);
        ready.add(copy(0));
        WeakReference<Copy> first = null;
        for (int i = 1; i <= DEPTH; i++) {
            Copy expired = copy(i);
            ready.add(expired);
            expired.state = Copy.State.DONE;
            ready.leave(expired, true);
            first = first == null ? new WeakReference<>(expired) : first;
        }
        ready.add(copy(DEPTH + 1));
        System.gc();

        assertThat(first.get()).isNull();
        assertThat(ready.all()).extracting(copy -> copy.order).containsExactly(0L, DEPTH + 1L);
    }

    @Test
    void aPackedCopyKeepsEveryField() {
        Copy copy = copy(IN_FULL_BLOCK);
        assertThat(throughDeepQueue(copy))
                .isNotSameAs(copy)
                .usingRecursiveComparison()
                .isEqualTo(copy);
    }

    @Test
    void aCopyWithMoreThanNumbersStaysTheSameObject() {
        List<Consumer<Copy>> changes =
                List.of(
                        copy -> copy.failed = 1,
                        copy -> copy.siblings = new Copy.Siblings(2),
                        copy -> copy.state = Copy.State.DONE,
                        copy ->
                                copy.cached =
                                        new MessageContent(
                                                Optional.empty(), Headers.NONE, Payload.json("1")));
        for (Consumer<Copy> change : changes) {
            Copy copy = copy(IN_FULL_BLOCK);
            change.accept(copy);
            assertThat(throughDeepQueue(copy)).isSameAs(copy);
        }
        Copy expiring =
                copy(
                        IN_FULL_BLOCK,
                        new DeliveryTerms(
                                Guarantee.AT_LEAST_ONCE,
                                0,
                                0,
                                5,
                                Optional.empty(),
                                Optional.empty(),
                                1));
        assertThat(throughDeepQueue(expiring)).isSameAs(expiring);
    }

    @Test
    void aVisitedCopyStaysTheSameObject() {
        DeliveryOrder queue = DeliveryOrder.of(false);
        for (int i = 0; i < DEPTH; i++) {
            queue.insert(copy(i));
        }
        List<Copy> visited = all(queue);
        for (int i = DEPTH; i < 2 * DEPTH; i++) {
            queue.insert(copy(i));
        }
        visited.forEach(copy -> assertThat(queue.poll()).isSameAs(copy));
    }

    @Test
    void staysSortedWhenCopiesArriveLateOrComeBack() {
        DeliveryOrder queue = DeliveryOrder.of(false);
        TreeSet<Long> model = new TreeSet<>();
        List<Copy> outside = new ArrayList<>();
        Random random = new Random(1);
        Consumer<Copy> insert =
                copy -> {
                    queue.insert(copy);
                    model.add(copy.order);
                };
        long next = 0;
        for (int round = 0; round < 100; round++) {
            for (int i = random.nextInt(DEPTH); i > 0; i--) {
                insert.accept(copy(next++));
            }
            while (!outside.isEmpty() && random.nextInt(3) > 0) {
                insert.accept(outside.remove(random.nextInt(outside.size())));
            }
            outside.add(copy(next++));
            long from = next - random.nextInt(DEPTH);
            List<Long> page = new ArrayList<>();
            queue.show(
                    new CopyPosition(0, from + 1),
                    copy -> page.add(copy.order) && page.size() < 300);
            assertThat(page).isEqualTo(model.tailSet(from, false).stream().limit(300).toList());
            for (int i = Math.min(model.size(), random.nextInt(DEPTH)); i > 0; i--) {
                Copy first = queue.poll();
                assertThat(first.order).isEqualTo(model.pollFirst());
                if (i == 1) {
                    outside.add(first);
                }
            }
        }
        assertThat(all(queue).stream().map(copy -> copy.order).toList())
                .isEqualTo(List.copyOf(model));
    }

    @Test
    void staysSortedWhenCopiesLeaveTheMiddleAndComeBack() {
        for (boolean byPriority : List.of(false, true)) {
            DeliveryOrder queue = DeliveryOrder.of(byPriority);
            TreeSet<Long> model = new TreeSet<>();
            // The gaps let the ring and the blocks grow beyond their sizes.
            List<Copy> outside = new ArrayList<>();
            for (long order = 0; order < 6 * DEPTH; order++) {
                if (order % 4 == 0) {
                    queue.insert(copy(order));
                    model.add(order);
                } else {
                    outside.add(copy(order));
                }
            }
            Random random = new Random(1);
            for (int round = 0; round < 3; round++) {
                Collections.shuffle(outside, random);
                outside.forEach(queue::insert);
                outside.forEach(copy -> model.add(copy.order));
                outside.clear();
                long from = random.nextInt(3 * DEPTH);
                for (long order = from; order < from + 2 * DEPTH; order += 1 + round) {
                    outside.add(queue.remove(new CopyPosition(0, order)));
                    model.remove(order);
                }
                assertThat(queue.remove(new CopyPosition(0, from))).isNull();
                List<Long> shown = new ArrayList<>();
                queue.show(new CopyPosition(0, from - 9), copy -> shown.add(copy.order));
                assertThat(shown).isEqualTo(List.copyOf(model.tailSet(from - 9)));
            }
            assertThat(model).allMatch(order -> queue.poll().order == order);
            assertThat(queue.peek()).isNull();
        }
    }

    @Test
    void neitherAScanNorAChangeAtTheEndUnpacksTheCopiesBefore() {
        DeliveryOrder queue = DeliveryOrder.of(false);
        for (int i = 0; i < 2 * DEPTH; i++) {
            queue.insert(copy(i));
        }
        queue.show(CopyPosition.START, copy -> true);
        queue.insert(queue.remove(new CopyPosition(0, 2 * DEPTH - 300)));

        List<Copy> twice = new ArrayList<>();
        queue.show(new CopyPosition(0, IN_FULL_BLOCK), copy -> !twice.add(copy));
        queue.show(new CopyPosition(0, IN_FULL_BLOCK), copy -> !twice.add(copy));
        assertThat(twice.get(0)).isNotSameAs(twice.get(1));
    }
}
