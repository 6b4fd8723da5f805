package io.mpreg.api.cdi.transaction;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The guards of one transaction. They end after its last completion, because the servers call those
 * in different orders.
 *
 * <p><b>Threads.</b> Thread-safe, since a timeout completes a transaction on another thread.
 */
final class Guards {

    private final Map<Object, TransactionGuard> byKey = new HashMap<>();
    private int completions;

    synchronized Optional<TransactionGuard> find(Object key) {
        return Optional.ofNullable(byKey.get(key));
    }

    synchronized boolean add(Object key, TransactionGuard guard) {
        return completions > 0 && byKey.putIfAbsent(key, guard) == null;
    }

    synchronized void check() {
        byKey.values().forEach(TransactionGuard::check);
    }

    synchronized void expectCompletion() {
        completions++;
    }

    void completed() {
        takeIfLast().forEach(TransactionGuard::release);
    }

    private synchronized List<TransactionGuard> takeIfLast() {
        if (--completions > 0) {
            return List.of();
        }
        List<TransactionGuard> all = List.copyOf(byKey.values());
        byKey.clear();
        return all;
    }
}
