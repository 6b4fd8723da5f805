package io.mpreg.engine.registry.spi;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The registry during one leadership of this node, for a service that decides for the whole
 * cluster. Its definitions are {@linkplain Definition#isUntracked untracked}, and only a tenure
 * changes them.
 *
 * <p><b>Threads.</b> Thread-safe. A commit may write to the disk on the calling thread; otherwise
 * its result completes on a thread that must not be held up.
 */
public interface Tenure {

    /**
     * Returns whether this node may decide now: no other leader can exist, and it misses no
     * definition. The answer can be false for a while and then true again.
     */
    boolean isValid();

    /** Returns a number that changes when the registry is recovered or founded anew. */
    long incarnation();

    /** Returns a committed definition. */
    Optional<Definition> find(DefinitionKind kind, String key);

    /** Returns the keys of the committed definitions of a kind, by a scan of the whole registry. */
    List<String> keys(DefinitionKind kind);

    /**
     * Makes all writes or none, for 512 KiB at most. The result completes when a majority of the
     * voters has them; it is false if one of the definitions is no longer the one that was read. It
     * fails with {@code UNAVAILABLE}, whose detail {@code uncertain} tells whether the writes may
     * have taken effect, or with an error of the disk.
     */
    CompletableFuture<Boolean> commit(List<Write> writes);

    /**
     * The change of one definition.
     *
     * @param read the definition that must still be present
     * @param value the new content; empty to remove it
     */
    record Write(
            DefinitionKind kind, String key, Optional<Definition> read, Optional<byte[]> value) {

        public Write {
            if (!read.map(Definition::isUntracked).orElse(true)) {
                throw new IllegalArgumentException(
                        "the " + kind.name() + " '" + key + "' is not a tenure's");
            }
        }
    }
}
