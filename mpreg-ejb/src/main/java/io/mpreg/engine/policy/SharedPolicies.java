package io.mpreg.engine.policy;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.route.PolicyBook;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The policies of a cluster. The last change of a name wins, and every member repeats it in its
 * catalog, so it lasts as long as any member runs.
 *
 * <p><b>Threads.</b> Thread-safe. A change waits until the other members have it.
 */
final class SharedPolicies implements Policies {

    private static final String KIND = "policy";

    private final PolicyBook book;
    private final Cluster cluster;

    // Guarded by this.
    private final Map<String, PolicyBook.Entry> configured = new LinkedHashMap<>();
    private final Map<String, PolicyChange> changes = new HashMap<>();

    SharedPolicies(PolicyBook book, Cluster cluster) {
        this.book = book;
        this.cluster = cluster;
        book.entries().forEach(entry -> configured.put(entry.policy().id(), entry));
        cluster.catalog()
                .watch(
                        KIND,
                        (owner, name, value) -> {
                            if (value != null) {
                                adopt(name, PolicyChange.read(name, value));
                            }
                        });
    }

    @Override
    public boolean put(PolicyBook.Entry entry) {
        boolean created;
        synchronized (this) {
            created = book.put(entry);
            String stamp = stamp();
            PolicyChange before = changes.get(entry.policy().id());
            adopt(
                    entry.policy().id(),
                    new PolicyChange(
                            stamp,
                            created || before == null ? stamp : before.since(),
                            Optional.of(entry),
                            List.of()));
        }
        cluster.await(cluster.catalog().propagated());
        return created;
    }

    @Override
    public boolean remove(String name) {
        synchronized (this) {
            if (!book.remove(name)) {
                return false;
            }
            String stamp = stamp();
            adopt(
                    name,
                    new PolicyChange(
                            stamp,
                            stamp,
                            Optional.empty(),
                            cluster.members().stream().map(SharedPolicies::run).toList()));
        }
        cluster.await(cluster.catalog().propagated());
        return true;
    }

    @Override
    public List<PolicyBook.Entry> entries() {
        return book.entries();
    }

    private static String run(Member member) {
        return member.node() + " " + member.incarnation();
    }

    private String stamp() {
        return HexFormat.of().toHexDigits(cluster.clock().next()) + " " + cluster.self().node();
    }

    private synchronized void adopt(String name, PolicyChange change) {
        PolicyChange known = changes.get(name);
        if (known != null && known.stamp().compareTo(change.stamp()) >= 0) {
            return;
        }
        changes.put(name, change);
        if (change.witnesses().contains(run(cluster.self()))) {
            configured.remove(name);
        }
        forgetOldestRemoval();
        if (changes.containsKey(name)) {
            cluster.catalog().put(KIND, name, change.write());
        }
        book.replace(
                Stream.concat(
                                configured.values().stream(),
                                changes.values().stream()
                                        .sorted(Comparator.comparing(PolicyChange::since))
                                        .flatMap(each -> each.entry().stream()))
                        .toList());
    }

    /* A removal is kept for members that were cut off and still have the policy. */
    private void forgetOldestRemoval() {
        if (changes.size() > 2 * PolicyBook.MAX_POLICIES) {
            changes.entrySet().stream()
                    .filter(each -> each.getValue().entry().isEmpty())
                    .min(Comparator.comparing(each -> each.getValue().stamp()))
                    .map(Map.Entry::getKey)
                    .ifPresent(
                            name -> {
                                changes.remove(name);
                                cluster.catalog().remove(KIND, name);
                            });
        }
    }
}
