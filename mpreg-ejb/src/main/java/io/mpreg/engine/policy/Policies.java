package io.mpreg.engine.policy;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.route.PolicyBook;
import java.util.List;
import java.util.Optional;

/** The routing policies as operators change them. Implementations are thread-safe. */
public interface Policies {

    /** Activates a policy on all nodes, and returns whether its name is new. */
    boolean put(PolicyBook.Entry entry);

    /** Removes a policy from all nodes, and returns whether this node had it. */
    boolean remove(String name);

    /** Returns this node's policies in the order in which they are matched. */
    List<PolicyBook.Entry> entries();

    /** Creates the policies of a node, before its cluster starts. */
    static Policies of(PolicyBook book, Optional<Cluster> cluster) {
        if (cluster.isPresent()) {
            return new SharedPolicies(book, cluster.get());
        }
        return new Policies() {
            @Override
            public boolean put(PolicyBook.Entry entry) {
                return book.put(entry);
            }

            @Override
            public boolean remove(String name) {
                return book.remove(name);
            }

            @Override
            public List<PolicyBook.Entry> entries() {
                return book.entries();
            }
        };
    }
}
