package io.mpreg.engine.federation.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.transaction.CrashableNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log whose state is a set of words, on a disk that crashes. */
class StateLogTest {

    private static final String EARLIER = "mpreg.federation.state.words";

    private final ArrayDeque<Runnable> loop = new ArrayDeque<>();
    private final Set<String> words = new TreeSet<>();
    private CrashableNode node = new CrashableNode();
    private StateLog log;

    private QueueClient queues() {
        return node.node
                .queues()
                .client(
                        new ClientContext(
                                Caller.NODE, Codecs.plain(), node.node.gate(), Runnable::run));
    }

    private void open(String subject) {
        loop.clear();
        words.clear();
        log =
                new StateLog(
                        node.node.queues().notes(subject),
                        queues(),
                        loop::add,
                        subject,
                        () -> bytes(String.join(" ", words)));
        log.replay(
                record ->
                        words.addAll(
                                List.of(new String(record, StandardCharsets.UTF_8).split(" "))));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void settle() {
        do {
            while (!loop.isEmpty()) {
                loop.remove().run();
            }
            node.settle();
        } while (!loop.isEmpty());
    }

    /* Returns whether the word was confirmed. */
    private boolean add(String word) {
        words.add(word);
        CompletableFuture<?> stored = log.append(bytes(word));
        settle();
        return stored.isDone() && !stored.isCompletedExceptionally();
    }

    @Test
    void aSnapshotTakesThePlaceOfTheEarlierRecords() {
        open("words");
        for (int i = 0; i < 600; i++) {
            assertThat(add("w" + i)).isTrue();
        }
        node.advance(2);
        assertThat(node.disk.status().liveRecords()).isEqualTo(99);

        node.restart();
        open("words");
        assertThat(words).hasSize(600);
        assertThat(queues().list()).isEmpty();
        add("last");
        node.advance(2);
        assertThat(node.disk.status().liveRecords()).isEqualTo(1);
    }

    @Test
    void aSubjectReadsOnlyItsOwnRecordsAndLeavesTheOthers() {
        open("word");
        add("one");
        open("words");
        add("two");

        node.restart();
        open("word");
        assertThat(words).containsExactly("one");
        add("three");

        node.restart();
        open("words");
        assertThat(words).containsExactly("two");
    }

    @Test
    void theWriteAfterAFailedOneFillsTheGap() {
        open("words");
        add("one");
        words.add("unwritten");
        CompletableFuture<?> tooLarge = log.append(new byte[1 << 20]);
        settle();
        assertThat(tooLarge).isCompletedExceptionally();
        assertThat(add("two")).isTrue();

        node.restart();
        open("words");
        assertThat(words).containsExactly("one", "two", "unwritten");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    @Tag("slow")
    void aCrashAtAnyWriteOfTheMigrationLosesNoRecord(int seed) {
        List<String> earlier =
                Stream.of("a", "b", "c").map(letter -> letter.repeat(1_800)).toList();
        int after = 0;
        for (boolean crashed = true; crashed; after++) {
            node = new CrashableNode();
            queues().create(FederationHost.queue(EARLIER, 10, 1));
            earlier.forEach(
                    word ->
                            queues().send(
                                            EARLIER,
                                            new Payload("application/octet-stream", bytes(word))));
            node.settle();
            node.restart();

            node.disk.crashAfter(after);
            boolean confirmed = false;
            try {
                open("words");
                settle();
                confirmed = add("new");
            } catch (MpregException e) {
                assertThat(node.disk.crashed()).as("%s", e).isTrue();
            }
            crashed = node.disk.crashed();
            if (seed == 0) {
                node.disk.kill();
            } else {
                node.disk.losePower(new Random(31L * after + seed));
            }
            node.start();

            open("words");
            settle();
            assertThat(queues().list()).isEmpty();
            node.restart();
            open("words");
            assertThat(words).as("after %d", after).containsAll(earlier);
            assertThat(!confirmed || words.contains("new")).as("after %d", after).isTrue();
        }
        assertThat(after).isGreaterThan(4);
    }
}
