package io.mpreg.engine.queue;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.queue.cluster.ClusterQueues;
import io.mpreg.engine.queue.cluster.OwnerRequests;
import io.mpreg.engine.queue.cluster.consume.ConsumerRequest;
import io.mpreg.engine.queue.cluster.consume.RoamingConsumer;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.QueuePage;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The queue API for one client of a node in a cluster. Operations on messages run at the queue's
 * owner; sends find it through the engine, and definitions change in the registry.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ClusterQueueClient extends LocalQueues {
    private static final int TIDY_EVERY = 64;
    private final ClusterQueues cluster;
    private final LocalQueues local;
    private final Map<String, RoamingConsumer> roaming = new ConcurrentHashMap<>();

    ClusterQueueClient(ClusterQueues cluster, LocalQueues local) {
        super(local);
        this.cluster = cluster;
        this.local = local;
    }

    @Override
    public QueueSettings configure(QueueSpec spec) {
        cluster.sends.awaitCreation(spec.name());
        return super.configure(spec);
    }

    @Override
    public boolean delete(String queue) {
        cluster.sends.awaitCreation(queue);
        return super.delete(queue);
    }

    @Override
    public long purge(String queue) {
        return run(OwnerOperation.PURGE, queue, "");
    }

    @Override
    public long purgeDeadLetters(String queue) {
        return run(OwnerOperation.PURGE_DEAD, queue, "");
    }

    @Override
    public void pause(String queue) {
        run(OwnerOperation.PAUSE, queue, true);
    }

    @Override
    public void resume(String queue) {
        run(OwnerOperation.PAUSE, queue, false);
    }

    @Override
    public Optional<QueueInfo> info(String queue) {
        return run(OwnerOperation.INFO, queue, "").queue();
    }

    @Override
    public void bind(QueueBinding binding) {
        cluster.sends.awaitCreation(binding.queue());
        super.bind(binding);
    }

    @Override
    public int unbind(String queue, List<String> patterns) {
        cluster.sends.awaitCreation(queue);
        return super.unbind(queue, patterns);
    }

    @Override
    public int redrive(String queue, RedriveSpec spec) {
        return run(OwnerOperation.REDRIVE, queue, spec);
    }

    @Override
    public CompletionStage<Integer> redriveAsync(String queue, RedriveSpec spec) {
        try {
            return completions.forApplication(begin(OwnerOperation.REDRIVE, queue, spec));
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public List<WaitingMessage> browse(String queue, int limit) {
        List<WaitingMessage> all = new ArrayList<>();
        browse(new QueuePage(queue, limit, Optional.empty()), all::add);
        return all;
    }

    @Override
    public Optional<String> browse(QueuePage page, Predicate<WaitingMessage> sink) {
        if (!cluster.directory.isShared(page.queue())) {
            return local.browse(page, sink);
        }
        return pages(
                page,
                part -> new OwnerOperation.Selection(part, false, List.of()),
                OwnerOperation.Listing::waiting,
                sink);
    }

    @Override
    public List<DeadLetter> deadLetters(String queue, int limit) {
        return letters(queue, limit, List.of());
    }

    @Override
    public Optional<String> deadLetters(
            QueuePage page, Collection<Ulid> ids, Predicate<DeadLetter> sink) {
        return pages(
                page,
                part -> new OwnerOperation.Selection(part, true, List.copyOf(ids)),
                OwnerOperation.Listing::dead,
                sink);
    }

    @Override
    public Optional<DeadLetter> deadLetter(String queue, Ulid messageId) {
        return letters(queue, 1, List.of(messageId)).stream().findFirst();
    }

    private List<DeadLetter> letters(String queue, int limit, List<Ulid> ids) {
        List<DeadLetter> all = new ArrayList<>();
        deadLetters(new QueuePage(queue, limit, Optional.empty()), ids, all::add);
        return all;
    }

    /* Fills the caller's page from those of the owner. If it ends within one, a shorter one yields the cursor. */
    private <T> Optional<String> pages(
            QueuePage page,
            Function<QueuePage, OwnerOperation.Selection> selection,
            Function<OwnerOperation.Listing, List<T>> items,
            Predicate<T> sink) {
        String queue = page.queue();
        context.permissions().authorizeRead(Action.BROWSE, queue);
        Optional<String> cursor = page.after();
        int left = page.limit();
        do {
            OwnerOperation.Listing listing =
                    run(
                            OwnerOperation.LIST,
                            queue,
                            selection.apply(new QueuePage(queue, left, cursor)));
            int taken = 0;
            for (T item : items.apply(listing)) {
                if (!sink.test(item)) {
                    return taken == 0
                            ? cursor
                            : run(
                                            OwnerOperation.LIST,
                                            queue,
                                            selection.apply(new QueuePage(queue, taken, cursor)))
                                    .cursor();
                }
                taken++;
            }
            left -= taken;
            cursor = listing.cursor();
        } while (cursor.isPresent() && left > 0);
        return cursor;
    }

    @Override
    NodeConsumer attach(
            ConsumerSpec spec, String id, Type type, DeliverySink<NodeDelivery> listener) {
        if (engine.clusterOf(spec.queue()) == null) {
            return super.attach(spec, id, type, listener);
        }
        QueueArguments.check(spec.queue());
        cluster.sends.awaitCreation(spec.queue());
        cluster.creation.join(spec.queue(), spec.group().orElse(""));
        RoamingConsumer consumer =
                cluster.consumers.start(
                        new ConsumerRequest(
                                spec,
                                id,
                                new LocalConsumer.Client(context, completions),
                                type,
                                listener),
                        roaming.get(id));
        RoamingConsumer replaced = roaming.put(id, consumer);
        if (replaced != null) {
            replaced.end(ConsumerEnd.LOST);
        }
        if (roaming.size() % TIDY_EVERY == 0) {
            roaming.values().removeIf(RoamingConsumer::isGone);
        }
        return consumer;
    }

    private <A, R> R run(OwnerOperation<A, R> operation, String queue, A argument) {
        cluster.sends.awaitCreation(queue);
        return cluster.context.await(begin(operation, queue, argument));
    }

    /* A caller who may not know of the queue is denied here, and learns nothing of its owner. */
    private <A, R> CompletableFuture<R> begin(
            OwnerOperation<A, R> operation, String queue, A argument) {
        OwnerRequests.Call<R> call = operation.call(local, queue, argument);
        return engine.clusterOf(queue) != null && context.permissions().seesQueue(queue)
                ? cluster.requests.run(call)
                : call.here().get();
    }
}
