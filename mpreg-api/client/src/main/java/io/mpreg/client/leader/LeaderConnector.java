package io.mpreg.client.leader;

import io.mpreg.api.Attachment;
import io.mpreg.api.MpregAccessException;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.client.request.ClientFailures;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A connector that opens each link at the node that a {@link LeaderSearch} has found.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class LeaderConnector implements Connector {

    private final String queue;
    private final Connector inTurn;
    private final List<Connector> nodes;
    private final ClientSettings settings;
    private final ClientThreads threads;

    private volatile @Nullable LeaderSearch latest;
    private volatile boolean cancelled;

    /** True after a refused login, which a search would repeat at every node. */
    private volatile boolean refused;

    /**
     * Creates a connector for the clients of a queue.
     *
     * @param inTurn the connector to use if no node answers the search
     */
    public LeaderConnector(
            String queue,
            Connector inTurn,
            List<Connector> nodes,
            ClientSettings settings,
            ClientThreads threads) {
        this.queue = queue;
        this.inTurn = inTurn;
        this.nodes = List.copyOf(nodes);
        this.settings = settings;
        this.threads = threads;
    }

    @Override
    public CompletionStage<Link> open(Link.Inbound inbound) {
        CompletionStage<Link> opening =
                refused ? inTurn.open(inbound) : search().thenCompose(node -> node.open(inbound));
        return opening.whenComplete(
                (link, failure) ->
                        refused =
                                failure != null
                                        && ClientFailures.unwrapped(failure)
                                                instanceof MpregAccessException);
    }

    private CompletionStage<Connector> search() {
        LeaderSearch search = new LeaderSearch(queue, nodes, settings, threads);
        latest = search;
        if (cancelled) {
            search.cancel();
        }
        return search.start().thenApply(found -> found.orElse(inTurn));
    }

    @Override
    public void cancel() {
        cancelled = true;
        LeaderSearch search = latest;
        if (search != null) {
            search.cancel();
        }
    }

    @Override
    public Attachment attachment() {
        return inTurn.attachment();
    }

    @Override
    public String target() {
        return inTurn.target();
    }
}
