package io.mpreg.engine.pubsub.cluster;

import io.mpreg.engine.pubsub.deliver.SubscriptionHandle;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The replays of subscriptions made before this node has met another, as those of applications that
 * start with their server are. They get this node's backlog at once, and the others' when it joins.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; guarded by the sequencer lock.
 */
final class EarlyReplays {
    private final TopicPeers peers;

    /** Each replay with its subscription, which is null until its delivery has started. */
    private final Map<ClusterReplay, @Nullable SubscriptionHandle> waiting = new LinkedHashMap<>();

    private volatile boolean joined;

    EarlyReplays(TopicPeers peers) {
        this.peers = peers;
        peers.cluster.onFirstPeers(this::join);
    }

    /** Begins a replay, now or when the node joins. Runs together with the registration. */
    void begin(ClusterReplay replay) {
        if (joined) {
            replay.begin();
        } else {
            waiting.put(replay, null);
        }
    }

    /** Starts the delivery with this node's messages; returns false if the node has joined. */
    boolean openAlone(ClusterReplay replay, SubscriptionHandle handle) {
        if (joined) {
            return false;
        }
        List<UnifiedMessage> local = replay.localMessages();
        peers.shared.sequencer.lock();
        try {
            if (joined) {
                return false;
            }
            handle.open(local);
            waiting.put(replay, handle);
        } finally {
            peers.shared.sequencer.unlock();
        }
        var unused =
                handle.ended()
                        .whenComplete(
                                (none, why) ->
                                        peers.shared.sequencer.exclusively(
                                                () -> waiting.remove(replay)));
        return true;
    }

    private void join() {
        CompletableFuture<Void> known = new CompletableFuture<>();
        boolean wanted;
        peers.shared.sequencer.lock();
        try {
            waiting.forEach(
                    (replay, handle) -> {
                        if (handle == null) {
                            replay.begin();
                        } else {
                            replay.catchUp(handle, known);
                        }
                    });
            wanted = !waiting.isEmpty();
            waiting.clear();
            joined = true;
        } finally {
            peers.shared.sequencer.unlock();
        }
        if (wanted) {
            var unused = peers.cluster.catalog().propagated().thenAccept(known::complete);
        }
    }
}
