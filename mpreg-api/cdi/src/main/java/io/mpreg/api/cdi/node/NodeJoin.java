package io.mpreg.api.cdi.node;

import io.mpreg.api.Attachment;
import io.mpreg.api.spi.Bridge;
import io.mpreg.api.spi.EarlyDeclarer;
import java.util.Optional;

/**
 * The progress of the node in this server towards its cluster, as one application sees it:
 * directly, or through the bridge. A node elsewhere counts as joined.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class NodeJoin {

    private final NodeTracker node;
    private volatile boolean seenReady;

    NodeJoin(NodeTracker node) {
        this.node = node;
    }

    boolean isJoining() {
        return declarer().filter(own -> !own.hasJoined()).isPresent();
    }

    boolean delays(String target) {
        return declarer().filter(own -> own.delays(target)).isPresent();
    }

    boolean lacksBindings() {
        return declarer().filter(EarlyDeclarer::lacksBindings).isPresent();
    }

    /**
     * Returns whether the application has yet to see a node that takes a message to a queue, or to
     * a topic. Until it has, this waits a bounded time for a node.
     */
    boolean isFirstJoin(boolean byTopic) {
        if (!seenReady) {
            node.attachOwn();
            seenReady = !isJoining() && !lacksBindings();
        }
        return !seenReady && (byTopic || isJoining());
    }

    /** Keeps the node from delivering early messages, and returns the action that ends this. */
    Runnable holdMessages() {
        return declarer().map(EarlyDeclarer::holdEarlyMessages).orElse(() -> {});
    }

    /** Has the node deliver the early messages now, and returns whether none is left. */
    boolean deliverMessages() {
        // The node tries that before it answers this question.
        return node.tryAttach()
                .filter(
                        own ->
                                !(own.attachment() == Attachment.BRIDGED
                                        ? Bridge.isJoining()
                                        : own.client().transactions().isJoining()))
                .isPresent();
    }

    private Optional<EarlyDeclarer> declarer() {
        return node.tryAttach()
                .flatMap(
                        own ->
                                own.attachment() == Attachment.BRIDGED
                                        ? Bridge.earlyDeclarer()
                                        : Optional.of(own.client().transactions())
                                                .filter(EarlyDeclarer.class::isInstance)
                                                .map(EarlyDeclarer.class::cast));
    }
}
