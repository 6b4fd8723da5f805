package io.mpreg.engine.pubsub;

import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An exchange whose persistent names are in the queues' journal, on a simulated disk. */
final class JournalNode {

    final SimJournal journal;
    PubSubSettings settings;
    MemoryBudget memory = MemoryBudget.unlimited();
    ExchangeFixture fixture;

    /** The clock that goes on between the starts. */
    private final VirtualTime clock = new VirtualTime();

    private long seed;

    JournalNode(PubSubSettings settings, long seed) {
        this.settings = settings;
        this.seed = seed << 16;
        this.journal = new SimJournal(new Platform(clock, clock, Runnable::run, Thread::new));
    }

    JournalNode start() {
        seed += 2;
        fixture =
                new ExchangeFixture(
                        settings,
                        seed,
                        Optional.of(journal.store()),
                        memory,
                        new VirtualTime(clock.millis()));
        return this;
    }

    void restart() {
        fixture.close();
        start();
    }

    /** Lets time pass while the node is down. */
    void stayDown(Duration time) {
        clock.advance(time);
    }

    void advance(Duration time) {
        clock.advance(time);
        fixture.time.advance(time);
        settle();
    }

    /** Publishes without doing the work of the journal. */
    CompletableFuture<PublishReceipt> publish(Publication publication) {
        return fixture.client().publishAsync(publication).toCompletableFuture();
    }

    void settle() {
        do {
            fixture.settle();
            journal.work();
        } while (!fixture.tasks.isEmpty());
    }
}
