package io.mpreg.engine.topic.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Every match gets a reader, even with many threads or nested matches. */
class ReaderPoolTest {

    private final Tree tree = new Tree();
    private final ReaderPool readers = new ReaderPool(tree);

    @Test
    void aThreadGetsItsOwnReaderAgain() {
        TableReader first = readers.begin();
        assertThat(first.belongsTo(Thread.currentThread())).isTrue();
        first.close();
        TableReader second = readers.begin();
        assertThat(second).isSameAs(first);
        second.close();
    }

    @Test
    void matchesWithinMatchesHaveReadersOfTheirOwn() {
        List<TableReader> taken = new ArrayList<>();
        for (int depth = 0; depth < 20; depth++) {
            TableReader lookup = readers.begin();
            assertThat(taken).doesNotContain(lookup);
            taken.add(lookup);
        }
        taken.forEach(TableReader::close);
        assertThat(readers.begin()).isSameAs(taken.get(0));
    }

    @Test
    void moreThreadsThanReadersFindTheSame() throws Exception {
        InspectedTable<String> table = new InspectedTable<>();
        table.add(TopicPattern.of("a.*"), "one");
        table.add(TopicPattern.of("*.b"), "two");
        ExecutorService threads = Executors.newFixedThreadPool(100);
        try {
            List<Future<Integer>> counts = new ArrayList<>();
            for (int i = 0; i < 1000; i++) {
                counts.add(threads.submit(() -> nested(table)));
            }
            for (Future<Integer> count : counts) {
                assertThat(count.get()).isEqualTo(6);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Counts the results of a match and of one nested match per result. */
    private static int nested(InspectedTable<String> table) {
        int[] count = new int[1];
        TopicName topic = TopicName.of("a.b");
        table.values(
                topic,
                value -> {
                    count[0]++;
                    table.match(topic, (pattern, other) -> count[0]++);
                });
        return count[0];
    }
}
