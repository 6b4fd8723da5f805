package io.mpreg.client.leader;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.PushHandler;
import io.mpreg.client.link.Connector;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.queue.QueueForms;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One search for the node that leads or owns a queue. It asks all nodes at once, each on a
 * connection of its own, so a silent node does not delay the leader's answer. During an election
 * the nodes answer when it is over.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LeaderSearch {

    private static final System.Logger LOG = System.getLogger(LeaderSearch.class.getName());

    /** Longer than the election after a crash. */
    private static final Duration MAX_TIME = Duration.ofSeconds(5);

    private final String queue;
    private final List<Connection> probes;
    private final ClientThreads threads;
    private final Duration limit;
    private final AtomicInteger unanswered;
    private final CompletableFuture<Optional<Connector>> found = new CompletableFuture<>();
    private volatile String obstacle = "no node has named it in time";

    LeaderSearch(
            String queue, List<Connector> nodes, ClientSettings settings, ClientThreads threads) {
        this.queue = queue;
        this.probes = nodes.stream().map(node -> new Connection(node, settings, threads)).toList();
        this.threads = threads;
        // The requests that wait for the link must outlast the search.
        this.limit = Collections.min(List.of(MAX_TIME, settings.connectTimeout().dividedBy(2)));
        this.unanswered = new AtomicInteger(nodes.size());
    }

    /** Yields the queue's node, or else the first one that is reachable, if there is any. */
    CompletionStage<Optional<Connector>> start() {
        Runnable cancelTimer = threads.after(limit, this::giveUp);
        CompletionStage<Optional<Connector>> ended =
                found.whenComplete(
                        (node, failure) -> {
                            cancelTimer.run();
                            probes.forEach(Connection::close);
                        });
        probes.forEach(this::ask);
        return ended;
    }

    void cancel() {
        found.completeExceptionally(ClientFailures.unavailable("the client is closed"));
    }

    private void ask(Connection probe) {
        probe.request(Request.of(QueueForms.INFO, queue))
                .thenApply(info -> info.text("leader", probe.node().node()))
                .whenComplete(
                        (leader, failure) -> {
                            if (failure != null) {
                                failed(ClientFailures.unwrapped(failure));
                            } else if (leader.equals(probe.node().node())) {
                                found.complete(Optional.of(probe.connector()));
                            } else {
                                missed("none of its URLs leads to node '" + leader + "'");
                            }
                        });
        probe.start(PushHandler.NONE);
    }

    private void failed(MpregException why) {
        missed(why.code().id() + ": " + why.getMessage());
        // The other nodes would say the same.
        if (why.code() == ErrorCode.NOT_FOUND) {
            giveUp();
        }
    }

    private void missed(String reason) {
        obstacle = reason;
        if (unanswered.decrementAndGet() == 0) {
            giveUp();
        }
    }

    private void giveUp() {
        String reason = obstacle;
        Optional<Connector> other =
                probes.stream()
                        .filter(probe -> probe.state() == ConnectionState.CONNECTED)
                        .map(Connection::connector)
                        .findFirst();
        if (found.complete(other) && other.isPresent()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "the client uses {0}, because it has not found the node of queue {1}: {2}",
                    other.get().target(),
                    queue,
                    LogText.of(reason));
        }
    }
}
