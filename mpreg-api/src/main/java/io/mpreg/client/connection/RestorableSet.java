package io.mpreg.client.connection;

import io.mpreg.client.request.ClientFailures;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The subscriptions, consumers and providers of a client, in the order of registration.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RestorableSet {

    private static final System.Logger LOG = System.getLogger(RestorableSet.class.getName());

    private final Set<Restorable> all = new LinkedHashSet<>();

    public synchronized void add(Restorable restorable) {
        all.add(restorable);
    }

    public synchronized void remove(Restorable restorable) {
        all.remove(restorable);
    }

    private synchronized List<Restorable> all() {
        return List.copyOf(all);
    }

    /**
     * Registers everything on a new link, and logs failures.
     *
     * @param target the node, for the log
     * @return a stage that completes when all registrations have been tried
     */
    CompletionStage<?> restoreAll(String target) {
        return CompletableFuture.allOf(
                all().stream()
                        .map(
                                one ->
                                        one.restore()
                                                .exceptionally(
                                                        failure -> {
                                                            lost(one, target, failure);
                                                            return null;
                                                        }))
                        .map(CompletionStage::toCompletableFuture)
                        .toArray(CompletableFuture<?>[]::new));
    }

    private static void lost(Restorable one, String target, Throwable failure) {
        LOG.log(
                System.Logger.Level.WARNING,
                "{0} could not be restored at {1}: {2}",
                one.name(),
                target,
                ClientFailures.unwrapped(failure).toString());
    }
}
