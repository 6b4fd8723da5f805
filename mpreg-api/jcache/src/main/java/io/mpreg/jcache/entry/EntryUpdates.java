package io.mpreg.jcache.entry;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.ChangeResult;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.codec.Codecs;
import io.mpreg.jcache.codec.EntryCodec;
import io.mpreg.jcache.codec.StoredKey;
import io.mpreg.jcache.event.CacheListeners;
import io.mpreg.jcache.link.RegionLink;
import io.mpreg.jcache.management.CacheCounters;
import io.mpreg.jcache.turn.Turns;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.cache.configuration.CompleteConfiguration;
import javax.cache.processor.EntryProcessor;
import javax.cache.processor.EntryProcessorException;
import javax.cache.processor.MutableEntry;
import org.jspecify.annotations.Nullable;

/**
 * The atomic change of one entry. A decision fills a {@link Draft} from the node's copy, and the
 * region applies it if the cluster's entry is still the same; otherwise the decision runs again.
 * After two lost attempts the caller claims the key, so that the other nodes wait for it. A change
 * that calls the writer or the loader claims the key first, and calls it once.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <K> the keys
 * @param <V> the values
 */
public final class EntryUpdates<K, V> implements AutoCloseable {
    private static final int LOST_BEFORE_CLAIM = 2;

    final RegionLink link;
    final EntryCodec<K, V> codec;
    final CacheCounters counters;
    final BackingStore<K, V> store;
    final Turns turns = new Turns();
    final EarlyChanges early;
    private final CacheListeners<K, V> listeners;
    private final Lifetimes lifetimes;
    private final HibernateEntries hibernate = new HibernateEntries();
    private final boolean plainWrites;

    /** Creates the updates of a cache, and its loader, writer and expiry policy. */
    public EntryUpdates(
            String cache,
            CompleteConfiguration<K, V> configuration,
            RegionLink link,
            EntryCodec<K, V> codec,
            CacheListeners<K, V> listeners,
            CacheCounters counters,
            boolean plainWrites) {
        this.link = link;
        this.codec = codec;
        this.listeners = listeners;
        this.counters = counters;
        this.early = new EarlyChanges(link, turns, cache);
        this.store = new BackingStore<>(configuration);
        this.lifetimes = new Lifetimes(configuration.getExpiryPolicyFactory().create(), cache);
        this.plainWrites = plainWrites && !store.writesThrough() && !store.readsThrough();
    }

    /** Returns the value of a key, from the node's copy or else from the loader. */
    public @Nullable V get(K key) {
        long start = counters.start();
        StoredKey stored = codec.key(key);
        Optional<Value> found = link.region().get(stored.name());
        V value = read(stored, found.isPresent() ? found.get().payload() : null, start);
        return value != null || !store.readsThrough() ? value : load(key);
    }

    /** Decodes a payload that the application reads, and counts the read. */
    @Nullable V read(StoredKey key, @Nullable Payload payload, long start) {
        V value = codec.decode(key, payload);
        hibernate.read(key, payload, value);
        if (value != null && !lifetimes.isEternal()) {
            accessed(key, Objects.requireNonNull(payload));
        }
        counters.read(value != null, start);
        return value;
    }

    /** Returns whether a read would find a value. */
    public boolean contains(K key) {
        StoredKey stored = codec.key(key);
        return link.region()
                .entry(stored.name())
                .map(entry -> codec.decode(stored, entry.value().payload()))
                .isPresent();
    }

    /** Returns whether the node's copy has exactly this value. */
    public boolean has(K key, V value) {
        StoredKey stored = codec.key(key);
        return link.region()
                .entry(stored.name())
                .filter(entry -> entry.value().payload().equals(codec.encode(stored, value)))
                .isPresent();
    }

    private @Nullable V load(K key) {
        Draft<K, V> done =
                runUnconditionally(
                        key,
                        true,
                        draft -> {
                            V value = draft.found() == null ? store.load(key) : null;
                            if (value != null) {
                                draft.loaded(codec.checked(value));
                            }
                        });
        return done.value != null ? done.value : done.found();
    }

    /** Writes a value, whatever the entry has. */
    public void put(K key, V value) {
        if (HibernateEntries.includes(value)) {
            runUnconditionally(key, store.writesThrough(), hibernate.put(value));
            return;
        }
        if (!isPlain()) {
            runUnconditionally(key, store.writesThrough(), draft -> draft.put(value));
            return;
        }
        putPlainly(key, value);
        link.region().awaitPeers();
    }

    /** Removes an entry; returns whether it had a value. */
    public boolean remove(K key) {
        if (!isPlain()) {
            return removal(key).found() != null;
        }
        boolean removed = removePlainly(key);
        link.region().awaitPeers();
        return removed;
    }

    /** Removes all entries, without a word to the writer or the listeners. */
    public void clear() {
        early.clear(link.region());
    }

    /** Removes an entry without decoding it. */
    Draft<K, V> removal(K key) {
        return runUnconditionally(key, store.writesThrough(), Draft::remove);
    }

    /** Removes an entry whose key cannot be read, and so cannot be passed to the writer. */
    void removeNamed(String name) {
        CacheClient region = link.region();
        if (isEarly()) {
            early.apply(region, name, EntryChange.remove(), false);
        } else if (isPlain()) {
            region.remove(name);
            region.awaitPeers();
        } else {
            region.apply(name, EntryChange.remove());
        }
    }

    /** Returns whether a put or removal needs nothing of the entry before it. */
    boolean isPlain() {
        return plainWrites
                && lifetimes.isEternal()
                && !listeners.hasSynchronous()
                && early.isSettled()
                && !isEarly();
    }

    /**
     * Returns whether puts and removals may be made side by side, because none looks at its entry
     * or reports to a caller.
     */
    boolean canOverlap() {
        return lifetimes.isConstant() && !listeners.hasSynchronous() && !isEarly();
    }

    /** Waits for the node, and returns whether it is too early for an agreement. */
    boolean isEarly() {
        link.region();
        return early.areDue();
    }

    void putPlainly(K key, V value) {
        long start = counters.start();
        StoredKey stored = codec.key(key);
        link.region().put(stored.name(), codec.encode(stored, value));
        counters.put(start);
    }

    boolean removePlainly(K key) {
        long start = counters.start();
        boolean removed = link.region().remove(codec.key(key).name());
        if (removed) {
            counters.removed(start);
        }
        return removed;
    }

    /** Makes a change that counts as a hit or a miss, and returns the draft that took effect. */
    public Draft<K, V> readAndChange(K key, Consumer<Draft<K, V>> decision) {
        long start = counters.start();
        Draft<K, V> done = run(key, store.writesThrough(), decision);
        counters.read(done.found() != null, start);
        return done;
    }

    /** Runs an entry processor, and returns the result of the run that took effect. */
    public <T> @Nullable T invoke(K key, EntryProcessor<K, V, T> processor, Object[] arguments) {
        long start = counters.start();
        AtomicReference<@Nullable T> result = new AtomicReference<>();
        Draft<K, V> done =
                run(
                        key,
                        store.writesThrough() || (store.readsThrough() && !contains(key)),
                        draft -> {
                            MutableEntry<K, V> entry = new ProcessedEntry<>(draft, codec, store);
                            try {
                                result.set(processor.process(entry, arguments));
                            } catch (EntryProcessorException | VirtualMachineError e) {
                                throw e;
                            } catch (Throwable e) {
                                throw new EntryProcessorException(e);
                            }
                        });
        counters.read(done.found() != null, start);
        return result.get();
    }

    private Draft<K, V> runUnconditionally(K key, boolean claims, Consumer<Draft<K, V>> decision) {
        long start = counters.start();
        StoredKey stored = codec.key(key);
        if (!isEarly()) {
            return runAgreed(key, stored, claims, decision);
        }
        CacheClient region = link.region();
        Turns.Turn turn = turns.take(stored.name());
        try (turn) {
            Draft<K, V> draft = draft(region, key, stored, false);
            draft.early = true;
            decision.accept(draft);
            if (store.writesThrough() && draft.changes()) {
                tellWriter(draft, null);
                enforce(region, draft);
            } else {
                apply(region, draft);
            }
            finish(draft, start);
            return draft;
        }
    }

    private Draft<K, V> run(K key, boolean claims, Consumer<Draft<K, V>> decision) {
        StoredKey stored = codec.key(key);
        return link.agreed(() -> runAgreed(key, stored, claims, decision));
    }

    private Draft<K, V> runAgreed(
            K key, StoredKey stored, boolean claims, Consumer<Draft<K, V>> decision) {
        long start = counters.start();
        CacheClient region = link.region();
        try (Turns.Turn turn = turns.take(stored.name())) {
            early.settle(region, stored.name());
            if (claims) {
                turn.claim(region, Duration.ZERO);
            } else {
                turn.respectLine(region);
            }
            Draft<K, V> draft = draft(region, key, stored, claims);
            Draft<K, V> told = null;
            for (int lost = 1; ; lost++) {
                long began = System.nanoTime();
                decision.accept(draft);
                boolean writes = store.writesThrough() && draft.changes();
                if (writes) {
                    tellWriter(draft, told);
                    told = draft;
                } else if (told != null) {
                    restoreWriter(draft);
                    told = null;
                }
                ChangeResult result = writes ? applyWritten(region, draft) : apply(region, draft);
                if (result.applied()) {
                    break;
                }
                if (lost % LOST_BEFORE_CLAIM != 0) {
                    draft = new Draft<>(key, stored, codec, result::found);
                } else if (turn.wasReentered()) {
                    throw MpregException.of(
                            ErrorCode.CONFLICT,
                            "an entry processor or loader changes its own key through the cache, so it"
                                    + " can never finish; let it use the entry that it is given");
                } else {
                    turn.claim(region, Duration.ofNanos(System.nanoTime() - began));
                    draft = draft(region, key, stored, false);
                }
            }
            turn.release();
            finish(draft, start);
            return draft;
        }
    }

    /**
     * Starts a draft.
     *
     * @param agreed whether it looks at the cluster's entry, because it cannot be repeated
     */
    Draft<K, V> draft(CacheClient region, K key, StoredKey stored, boolean agreed) {
        return new Draft<>(
                key,
                stored,
                codec,
                () ->
                        agreed
                                ? region.apply(stored.name(), EntryChange.keep()).found()
                                : region.get(stored.name()));
    }

    /** Calls the writer, unless an earlier attempt has told it the same. */
    private void tellWriter(Draft<K, V> draft, @Nullable Draft<K, V> told) {
        if (draft.action == Draft.Action.REMOVE) {
            if (told == null || told.action != Draft.Action.REMOVE) {
                store.write(writer -> writer.delete(draft.key));
            }
            return;
        }
        // A value that cannot be stored must not reach the writer.
        Payload payload = draft.encoded();
        if (told == null || told.action != Draft.Action.PUT || !told.encoded().equals(payload)) {
            V value = Objects.requireNonNull(draft.value);
            store.write(writer -> writer.write(new MpregEntry<>(draft.key, value)));
        }
    }

    /**
     * Gives the writer the entry's value, because a change that it has got does not take effect.
     */
    private void restoreWriter(Draft<K, V> draft) {
        V value = draft.found();
        if (value != null) {
            store.write(writer -> writer.write(new MpregEntry<>(draft.key, value)));
        }
    }

    /** Applies a draft whatever has happened to the entry since, because the writer has it. */
    void enforce(CacheClient region, Draft<K, V> draft) {
        for (ChangeResult result = applyWritten(region, draft);
                !result.applied();
                result = applyWritten(region, draft)) {
            draft.rebase(result.found());
        }
    }

    /**
     * Applies a draft that the writer has. It loses only to another value, whose writer has not
     * waited: another client, or one for which the claim was evicted or had lapsed.
     */
    private ChangeResult applyWritten(CacheClient region, Draft<K, V> draft) {
        try {
            ChangeResult result = apply(region, draft);
            if (result.applied() || result.found().isPresent()) {
                return result;
            }
            Payload seen = draft.payload();
            draft.rebase(Optional.empty());
            result = apply(region, draft);
            draft.rebase(
                    Optional.ofNullable(seen).map(payload -> new Value(payload, Codecs.plain())));
            return result;
        } catch (MpregException refused) {
            try {
                // The old value is stale now.
                region.invalidate(draft.stored.name());
            } catch (MpregException also) {
                refused.addSuppressed(also);
            }
            throw refused;
        }
    }

    /** Makes one attempt to apply a draft, unless {@link #attemptTogether} has made it. */
    ChangeResult apply(CacheClient region, Draft<K, V> draft) {
        Supplier<ChangeResult> attempted = draft.attempted;
        draft.attempted = null;
        ChangeResult result = attempted != null ? attempted.get() : attempt(region, draft);
        if (!draft.hasLooked()) {
            draft.rebase(result.found());
        }
        return result;
    }

    private ChangeResult attempt(CacheClient region, Draft<K, V> draft) {
        EntryChange change = conditional(draft);
        return listeners.marked(
                draft.expired,
                () ->
                        draft.early
                                ? early.apply(
                                        region,
                                        draft.stored.name(),
                                        change,
                                        draft.action == Draft.Action.LOAD)
                                : region.apply(draft.stored.name(), change));
    }

    /**
     * Makes the first attempts of drafts in the round trips of one. It requires {@link
     * #canOverlap}.
     */
    void attemptTogether(CacheClient region, List<Draft<K, V>> drafts) {
        Map<String, EntryChange> changes = new LinkedHashMap<>();
        Map<String, Supplier<ChangeResult>> outcomes = new HashMap<>();
        BiConsumer<String, RuntimeException> failures =
                (name, failure) ->
                        outcomes.put(
                                name,
                                () -> {
                                    throw failure;
                                });
        for (Draft<K, V> draft : drafts) {
            try {
                EntryChange change = conditional(draft);
                // The removal of an expired entry needs a mark of its own for the listeners.
                if (draft.action != Draft.Action.NONE && !draft.expired) {
                    changes.put(draft.stored.name(), change);
                }
            } catch (RuntimeException unencodable) {
                failures.accept(draft.stored.name(), unencodable);
            }
        }
        try {
            region.applyAll(changes, failures::accept)
                    .forEach((name, result) -> outcomes.put(name, () -> result));
        } catch (MpregException absent) {
            changes.keySet().forEach(name -> failures.accept(name, absent));
        }
        drafts.forEach(draft -> draft.attempted = outcomes.get(draft.stored.name()));
    }

    /** Returns the change of a draft, with the entry that it has looked at as the condition. */
    private EntryChange conditional(Draft<K, V> draft) {
        EntryChange wanted = wanted(draft);
        if (!draft.hasLooked()) {
            return wanted;
        }
        Payload seen = draft.payload();
        return seen == null ? wanted.ifAbsent() : wanted.ifEqual(seen);
    }

    private EntryChange wanted(Draft<K, V> draft) {
        draft.written = null;
        draft.expired = false;
        return switch (draft.action) {
            case NONE, ACCESS -> EntryChange.keep();
            case REMOVE -> EntryChange.remove();
            case PUT, LOAD -> write(draft);
        };
    }

    private EntryChange write(Draft<K, V> draft) {
        // An entry that cannot be read is replaced like one that is absent.
        boolean blind = lifetimes.isConstant() && !draft.hasLooked();
        boolean creates = !blind && draft.found() == null;
        Duration created = blind || creates ? lifetimes.ofCreation() : null;
        Duration updated = creates ? created : lifetimes.ofUpdate();
        if (Lifetimes.OVER.equals(updated)) {
            draft.expired = true;
            return EntryChange.remove();
        }
        draft.written = draft.encoded();
        EntryChange change = EntryChange.put(draft.written);
        change = created == null ? change : change.createdLifetime(created);
        if (updated != null) {
            return change.updatedLifetime(updated);
        }
        return creates || lifetimes.isEternal() ? change.renewed() : change;
    }

    /** Counts an applied draft, and tells the synchronous listeners. */
    void finish(Draft<K, V> draft, long start) {
        if (draft.action == Draft.Action.ACCESS) {
            accessed(draft.stored, Objects.requireNonNull(draft.payload()));
        } else if (draft.action != Draft.Action.NONE) {
            if (draft.action == Draft.Action.PUT
                    && (draft.written != null || draft.found() != null)) {
                counters.put(start);
            } else if (draft.action == Draft.Action.REMOVE && draft.payload() != null) {
                counters.removed(start);
            }
            listeners.tell(draft.stored.name(), draft.payload(), draft.written, draft.expired);
        }
    }

    void accessed(StoredKey key, Payload payload) {
        Duration lifetime = lifetimes.ofAccess();
        if (lifetime == null) {
            return;
        }
        CacheClient region = link.region();
        if (!lifetime.equals(Lifetimes.OVER)) {
            region.touch(key.name(), lifetime);
        } else if (listeners
                .marked(true, () -> region.apply(key.name(), EntryChange.remove().ifEqual(payload)))
                .applied()) {
            listeners.tell(key.name(), payload, null, true);
        }
    }

    @Override
    public void close() {
        early.close();
        store.close();
        lifetimes.close();
    }
}
