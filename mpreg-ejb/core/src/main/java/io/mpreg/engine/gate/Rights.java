package io.mpreg.engine.gate;

import io.mpreg.engine.time.TokenBucket;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The present rights of one identity, which all its clients share. A change of the rules only marks
 * them as outdated; their next use compiles them.
 *
 * <p><b>Threads.</b> Thread-safe. The lock keeps a compilation of former rules from outlasting the
 * mark.
 */
final class Rights {
    /**
     * The result of one compilation.
     *
     * @param grants the grants in the order of the actions
     * @param total whether every action is allowed on every name
     * @param rate the rate of a limited user
     */
    record Compiled(
            List<Grant> grants, boolean total, boolean blocked, @Nullable TokenBucket rate) {}

    private final Supplier<Compiled> compiler;
    private volatile boolean unrestricted;
    private volatile @Nullable Compiled compiled;

    Rights(Supplier<Compiled> compiler) {
        this.compiler = compiler;
    }

    boolean isUnrestricted() {
        return unrestricted || present().total;
    }

    Compiled present() {
        Compiled known = compiled;
        return known != null ? known : compile();
    }

    private synchronized Compiled compile() {
        Compiled known = compiled;
        if (known == null) {
            known = compiler.get();
            compiled = known;
            unrestricted = known.total;
        }
        return known;
    }

    synchronized void outdate() {
        unrestricted = false;
        compiled = null;
    }
}
