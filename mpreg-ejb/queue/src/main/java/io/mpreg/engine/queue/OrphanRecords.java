package io.mpreg.engine.queue;

import io.mpreg.engine.declaration.ReceiverTable;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.wire.form.Form;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The orphans of the cluster and the messages that receivers have missed, by the keys of their
 * groups. A subscription queue has one group, without a name. This node keeps its own news in
 * memory until the registry has taken them.
 *
 * <p><b>Threads.</b> Thread-safe. Reads take no lock.
 */
final class OrphanRecords {

    /**
     * The state of a group.
     *
     * @param yields whether its last subscriber has let it become an orphan by time
     * @param addition the id of the last change of {@code missed}, so that a repeat adds nothing
     * @param attended whether it was given up, and has a regular consumer nevertheless
     */
    record State(boolean orphan, boolean yields, long missed, String addition, boolean attended) {
        static final State NONE = new State(false, false, 0, "", false);

        State with(boolean isOrphan, boolean isAttended) {
            return new State(isOrphan, yields, missed, addition, isAttended);
        }
    }

    private final ReceiverTable<State> stored;
    private final UlidSource ulids;
    private final Map<String, Long> unsavedMisses = new ConcurrentHashMap<>();
    private final Map<String, Boolean> unsavedYields = new ConcurrentHashMap<>();

    OrphanRecords(Registry registry, UlidSource ulids) {
        this.stored =
                new ReceiverTable<>(
                        registry,
                        "orphan",
                        Form.builder(State.class).omitPreset("attended").build());
        this.ulids = ulids;
    }

    boolean hasAny() {
        return !stored.keys().isEmpty();
    }

    State of(String group) {
        return stored.find(group).orElse(State.NONE);
    }

    CompletableFuture<Boolean> setOrphan(String group, boolean orphan) {
        return change(group, old -> old.with(orphan, old.attended));
    }

    CompletableFuture<Boolean> set(String group, boolean orphan, boolean attended) {
        return change(group, old -> old.with(orphan, attended));
    }

    void setYields(String group, boolean yields) {
        unsavedYields.put(group, yields);
    }

    long missed(String group) {
        return Math.max(0, of(group).missed + unsavedMisses.getOrDefault(group, 0L));
    }

    void addMissed(String group, long messages) {
        if (messages != 0) {
            unsavedMisses.merge(group, messages, Long::sum);
        }
    }

    /** Starts to store this node's news. */
    void save() {
        unsavedYields.keySet().forEach(this::save);
        unsavedMisses.keySet().forEach(this::save);
    }

    void save(String group) {
        Boolean yields = unsavedYields.get(group);
        long more = Objects.requireNonNullElse(unsavedMisses.remove(group), 0L);
        String id = more == 0 ? "" : ulids.next().toString();
        change(
                        group,
                        old ->
                                new State(
                                        old.orphan,
                                        Objects.requireNonNullElse(yields, old.yields),
                                        old.addition.equals(id)
                                                ? old.missed
                                                : Math.max(0, old.missed + more),
                                        more == 0 ? old.addition : id,
                                        old.attended))
                .thenAccept(
                        saved -> {
                            if (!saved) {
                                addMissed(group, more);
                            } else if (yields != null) {
                                unsavedYields.remove(group, yields);
                            }
                        });
    }

    void forget(Predicate<String> isDeleted) {
        unsavedYields.keySet().removeIf(isDeleted);
        unsavedMisses.keySet().removeIf(isDeleted);
        stored.keys().stream().filter(isDeleted).forEach(group -> change(group, old -> State.NONE));
    }

    private CompletableFuture<Boolean> change(String group, UnaryOperator<State> edit) {
        return stored.change(
                group,
                old ->
                        Optional.of(edit.apply(old.orElse(State.NONE)))
                                .filter(
                                        next ->
                                                next.orphan
                                                        || next.attended
                                                        || next.yields
                                                        || next.missed > 0));
    }
}
