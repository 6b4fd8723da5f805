package io.mpreg.engine.rpc.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Ulid;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import io.mpreg.engine.rpc.history.Origin;
import io.mpreg.engine.rpc.spi.DurableSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The archive of a busy day. */
@Tag("slow")
class ResultArchiveTest {
    private static final int IDS = 1_000_000;

    /** Records in a list. */
    private static final class ListedRecords implements RecordQueue {
        final List<Item> items = new ArrayList<>();
        int reads;

        @Override
        public CompletableFuture<Long> append(Item item) {
            items.add(item);
            return CompletableFuture.completedFuture((long) items.size());
        }

        @Override
        public Item read(long ref) {
            reads++;
            return items.get((int) ref - 1);
        }

        @Override
        public CompletableFuture<?> remove(long ref) {
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public long[] recovered() {
            return new long[0];
        }

        @Override
        public Optional<Quarantine> quarantine(long since) {
            return Optional.empty();
        }

        @Override
        public long maxBytes() {
            return 32 << 20;
        }

        @Override
        public long capacity() {
            return 8L << 30;
        }

        @Override
        public boolean isCurrent() {
            return true;
        }

        @Override
        public void reportDepth(LongSupplier depth) {}
    }

    private static ArchiveBlock.Item order(int n) {
        return new ArchiveBlock.Item(
                new EndedWorkflow(
                        "order-" + n,
                        n * 0x9e3779b97f4a7c15L,
                        new Origin("shop", "charge ship", "orders"),
                        WorkflowState.SUCCEEDED,
                        Optional.empty(),
                        80L * n,
                        80L * n + 7,
                        false,
                        List.of(),
                        ""),
                Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"100, true", "25, false"})
    void aMillionIdsFitASmallBudgetAndASmallerOneKeepsTheLatest(long budgetMiB, boolean all) {
        ListedRecords records = new ListedRecords();
        MemoryBudget budget = new MemoryBudget(budgetMiB << 20, Runnable::run);
        AtomicInteger blocks = new AtomicInteger();
        AtomicInteger dropped = new AtomicInteger();
        ResultArchive archive =
                new ResultArchive(
                        records,
                        DurableSettings.defaults(),
                        budget.account("results"),
                        () -> 0,
                        () -> new Ulid(1, blocks.incrementAndGet()),
                        (share, count) -> dropped.addAndGet(count));

        for (int n = 0; n < IDS; n += 250) {
            archive.store(IntStream.range(n, n + 250).mapToObj(ResultArchiveTest::order).toList())
                    .join();
        }

        assertThat(IntStream.range(0, 1_000)).noneMatch(n -> archive.find("new-" + n).isPresent());
        assertThat(records.reads).isZero();
        assertThat(archive.find("order-0").isPresent()).isEqualTo(all);
        assertThat(archive.find("order-" + dropped)).contains(order(dropped.get()));
        assertThat(budget.used()).isLessThan(Math.min(18L * IDS, budget.limit() / 4));
        assertThat(records.items.stream().mapToLong(one -> one.payload().size()).sum())
                .isLessThan(40L * IDS);
    }
}
