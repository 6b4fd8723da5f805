package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.node.ApplicationHost;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The commits of all deployments that write rows as one owner. Two versions of an application that
 * run side by side in a server do that, and neither has copies of the other's rows.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
record OwnerCommits(AtomicLong begun, AtomicLong ended) {
    private static final Map<ApplicationHost, Map<RowOwner, OwnerCommits>> HOSTS =
            new WeakHashMap<>();

    OwnerCommits() {
        this(new AtomicLong(), new AtomicLong());
    }

    static synchronized OwnerCommits of(ApplicationHost host, RowOwner owner) {
        return HOSTS.computeIfAbsent(host, any -> new HashMap<>())
                .computeIfAbsent(owner, any -> new OwnerCommits());
    }
}
