package io.mpreg.engine.registry.spi;

import io.mpreg.engine.cluster.spi.Member;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The definitions that outlast a process, by kind and key. Reads come from this node's copy, which
 * is complete while the node is current.
 *
 * <p><b>Threads.</b> Thread-safe. Reads take no lock. Changes may write to the disk on the calling
 * thread, and must not be made by a listener.
 */
public interface Registry {
    /**
     * Declares a kind, before the cluster starts. The listener gets the keys of its present
     * definitions, and then those that change. Calls are serial and must not block.
     */
    void watch(DefinitionKind kind, Consumer<String> listener);

    /** Declares a kind whose changes need no listener, before the cluster starts. */
    default void declare(DefinitionKind kind) {
        watch(kind, key -> {});
    }

    Optional<Definition> find(DefinitionKind kind, String key);

    /**
     * Returns whether the definition with an id is known to be deleted. The absence of a key does
     * not tell.
     */
    boolean isDeleted(long id);

    /**
     * Changes a definition for a client. When the result completes, every node has applied the
     * change or is not current; or the change is provisional. It fails with {@code UNAVAILABLE} if
     * neither is possible in time, and with what the edit throws.
     */
    CompletableFuture<Update> update(DefinitionKind kind, String key, Edit edit);

    /** Changes a definition for the node's own upkeep, which is never provisional. */
    CompletableFuture<Update> maintain(DefinitionKind kind, String key, Edit edit);

    /**
     * Imports definitions that this node has found in its own stores. They apply here at once,
     * unless they are deleted.
     */
    void introduce(DefinitionKind kind, Map<String, Definition> found);

    /** Returns whether this node has never been part of a registry, or has run alone since. */
    boolean isFresh();

    /**
     * Adds a service, before the cluster starts. It is started whenever this node begins to lead,
     * at once on a node that is alone, and returns the action for the end. Neither may block.
     */
    void whileLeading(Function<Tenure, Runnable> service);

    /**
     * Returns the node whose {@link Tenure} decides; empty while this node has none or is not
     * current.
     */
    Optional<Member> decider();

    /** Returns the reason for an empty {@link #decider}, and the remedy. */
    String whyUndecided();

    /** Blocks for a change, and throws its failure. */
    <T> T await(CompletableFuture<T> change);

    /** A change of one definition. */
    @FunctionalInterface
    interface Edit {
        /**
         * Returns the new content; empty for none. It runs again if another change comes first,
         * also on its own result.
         */
        Optional<byte[]> apply(Optional<Definition> present);

        /**
         * Returns the input of an edit. All untracked definitions share an id, which none may
         * delete.
         */
        static Optional<Definition> checked(Optional<Definition> present) {
            if (present.filter(Definition::isUntracked).isPresent()) {
                throw new IllegalArgumentException("only a tenure changes an untracked definition");
            }
            return present;
        }
    }

    /**
     * The outcome of a change.
     *
     * @param before the definition that the deciding run of the edit has seen
     * @param changed false if the edit has left it as it was
     */
    record Update(Optional<Definition> before, boolean changed) {}
}
