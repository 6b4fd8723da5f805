package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.engine.gate.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The queues' port to other clusters. */
class QueueExportTest {

    private static final String LINK = QueueExport.LINK_QUEUES + "far";

    private final QueueFixture world = new QueueFixture();
    private final List<String> exported = new ArrayList<>();

    /** Takes the sends to queues that this node does not have. */
    private final class ToFarCluster implements QueueExport {
        @Override
        public Diversion divert(
                Caller sender,
                String name,
                Optional<SendStrategy> strategy,
                Headers headers,
                Predicate<String> servedHere) {
            return servedHere.test(name) ? Diversion.NONE : new Diversion(List.of(LINK), false);
        }

        @Override
        public CompletableFuture<SendReceipt> store(
                String linkQueue, QueueMessage entry, boolean admitted) {
            exported.add(entry.payload() + " to " + linkQueue);
            return CompletableFuture.completedFuture(
                    new SendReceipt(entry.messageId().orElseThrow(), "", false, Durability.DISK));
        }
    }

    @Test
    void aClientThatIsOlderThanTheFederationExportsToo() {
        world.client.send("near", "first");
        world.engine.exportThrough(new ToFarCluster());
        world.client.send("near", "second");
        world.client.send("away", "third");
        assertThat(exported).containsExactly("third to " + LINK);
        assertThat(world.client.list()).containsExactly("near");
        assertThat(world.stats("near").depth()).isEqualTo(2);
    }
}
