package io.mpreg.engine.registry.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of one service during a tenure, one after the other. Those that arrive during a
 * commit share the next one, and none is answered before what it has read and written is committed.
 *
 * <p><b>Threads.</b> Thread-safe. Decisions run in one loop, so they share state without locks.
 */
public final class Ledger implements AutoCloseable {

    /** The limit of decisions in one commit. */
    private static final int BATCH = 256;

    /** The written bytes at which a commit ends. One decision may write as many again. */
    private static final int BATCH_BYTES = 192 << 10;

    /** The limit of waiting decisions; further ones are refused. */
    private static final int MAX_WAITING = 100_000;

    private static final Duration UPKEEP_RETRY = Duration.ofMillis(100);

    private record Decision(Consumer<Batch> action, CompletableFuture<?> reply) {}

    private record Key(DefinitionKind kind, String key) {}

    private record Answer<A>(CompletableFuture<A> reply, A value) {
        void give() {
            reply.complete(value);
        }
    }

    private final Tenure tenure;
    private final Questions questions;
    private final Scheduler workers;
    private final SerialLoop.Step step;
    private final SerialLoop loop;
    private final Consumer<Batch> load;
    private final BlockingQueue<Decision> waiting = new LinkedBlockingQueue<>(MAX_WAITING);
    private volatile boolean closed;

    // Used by the loop.
    private boolean loaded;
    private boolean committing;

    /**
     * Creates the ledger of a service.
     *
     * @param load reads what the service keeps in memory: before the first decision, and again
     *     after a commit has failed
     */
    public Ledger(Tenure tenure, Platform platform, Questions questions, Consumer<Batch> load) {
        this.tenure = tenure;
        this.load = load;
        this.questions = questions;
        this.workers = new Scheduler(platform.workers(), platform, () -> closed);
        this.loop = workers.loop();
        this.step = loop.step(this::turn);
    }

    /**
     * Makes a decision whose answer is known at once. One that throws must have written nothing.
     */
    public <A> CompletableFuture<A> decide(Function<Batch, A> decision) {
        return decideLater((batch, reply) -> batch.answer(reply, decision.apply(batch)));
    }

    /** Makes a decision that this or a later batch {@linkplain Batch#answer answers}. */
    public <A> CompletableFuture<A> decideLater(BiConsumer<Batch, CompletableFuture<A>> decision) {
        CompletableFuture<A> reply = new CompletableFuture<>();
        if (waiting.offer(new Decision(batch -> decision.accept(batch, reply), reply))) {
            step.wake();
        } else {
            reply.completeExceptionally(
                    MpregException.of(
                            ErrorCode.LIMIT_REACHED,
                            MAX_WAITING
                                    + " requests wait at the registry's leader; try again later",
                            Map.of("limit", MAX_WAITING)));
        }
        return reply;
    }

    /**
     * Makes a decision of the service itself, and repeats it until it is committed or the tenure
     * ends.
     */
    public void maintain(Consumer<Batch> decision) {
        decide(
                        batch -> {
                            decision.accept(batch);
                            return true;
                        })
                .whenComplete(
                        (done, failure) -> {
                            if (failure != null && !closed) {
                                workers.after(UPKEEP_RETRY, () -> maintain(decision));
                            }
                        });
    }

    /** Runs a task between decisions, also while the tenure is not valid or over. */
    public void execute(Runnable task) {
        loop.execute(task);
    }

    private void turn() {
        if (committing || waiting.isEmpty()) {
            return;
        }
        int arrived = Math.min(BATCH, waiting.size());
        // Only a check after their arrival shows that no other leader has answered anything before
        // them.
        if (closed || !tenure.isValid()) {
            MpregException refusal = LeaderQuestions.notDeciding();
            for (int i = 0; i < arrived; i++) {
                waiting.remove().reply.completeExceptionally(refusal);
            }
            step.wake();
            return;
        }
        Batch batch = new Batch();
        for (int i = 0; i < arrived && batch.bytes < BATCH_BYTES; i++) {
            run(batch, waiting.remove());
        }
        List<Tenure.Write> writes = batch.writes();
        if (writes.isEmpty()) {
            ended(batch, null);
            return;
        }
        committing = true;
        tenure.commit(writes)
                .whenCompleteAsync(
                        (written, failure) ->
                                ended(
                                        batch,
                                        failure != null
                                                ? Futures.unwrap(failure)
                                                : written ? null : LeaderQuestions.notDeciding()),
                        loop);
    }

    private void run(Batch batch, Decision decision) {
        try {
            if (!loaded) {
                load.accept(batch);
                loaded = true;
            }
            decision.action.accept(batch);
        } catch (RuntimeException e) {
            batch.refusals.put(decision.reply, e);
        }
    }

    private void ended(Batch batch, @Nullable Throwable failure) {
        committing = false;
        loaded &= failure == null;
        if (!waiting.isEmpty()) {
            step.wake();
        }
        if (failure == null) {
            questions.together(() -> batch.answers.forEach(Answer::give));
        } else {
            batch.answers.forEach(answer -> answer.reply.completeExceptionally(failure));
        }
        batch.refusals.forEach(CompletableFuture::completeExceptionally);
    }

    /** Refuses the waiting decisions and all later ones. */
    @Override
    public void close() {
        closed = true;
        step.wake();
    }

    /** The definitions as the decisions of one commit see and change them. */
    public final class Batch {

        private final Map<Key, Optional<Definition>> read = new HashMap<>();
        private final Map<Key, Optional<byte[]>> written = new LinkedHashMap<>();
        private final List<Answer<?>> answers = new ArrayList<>();

        @SuppressWarnings("UndefinedEquals") // a future equals only itself
        private final Map<CompletableFuture<?>, RuntimeException> refusals = new LinkedHashMap<>();

        private int bytes;

        private Batch() {}

        /** Returns the content of a definition. */
        public Optional<byte[]> get(DefinitionKind kind, String key) {
            Key both = new Key(kind, key);
            return written.containsKey(both)
                    ? written.getOrDefault(both, Optional.empty())
                    : committed(both).map(Definition::value);
        }

        private Optional<Definition> committed(Key key) {
            return read.computeIfAbsent(key, same -> tenure.find(key.kind, key.key));
        }

        /** Returns the keys of a kind, sorted, by a scan of the whole registry. */
        public List<String> keys(DefinitionKind kind) {
            return Stream.concat(
                            tenure.keys(kind).stream(),
                            written.keySet().stream()
                                    .filter(key -> key.kind.equals(kind))
                                    .map(Key::key))
                    .filter(key -> get(kind, key).isPresent())
                    .distinct()
                    .sorted()
                    .toList();
        }

        public void put(DefinitionKind kind, String key, byte[] value) {
            bytes += value.length;
            written.put(new Key(kind, key), Optional.of(value));
        }

        public void remove(DefinitionKind kind, String key) {
            written.put(new Key(kind, key), Optional.empty());
        }

        /** Gives an answer once the batch is committed, or else its failure. */
        public <A> void answer(CompletableFuture<A> reply, A value) {
            answers.add(new Answer<>(reply, value));
        }

        /** Returns the {@link Tenure#incarnation}. */
        public long incarnation() {
            return tenure.incarnation();
        }

        private List<Tenure.Write> writes() {
            return written.entrySet().stream()
                    .map(
                            one ->
                                    new Tenure.Write(
                                            one.getKey().kind,
                                            one.getKey().key,
                                            committed(one.getKey()),
                                            one.getValue()))
                    .toList();
        }
    }
}
