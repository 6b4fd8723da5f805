package io.mpreg.api.cdi.transaction;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.cdi.entity.EntitySearch;
import io.mpreg.api.cdi.entity.GeneratedId;
import io.mpreg.api.cdi.entity.PayloadTemplate;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entities that an application sends before JPA has generated their ids. The commit puts the
 * ids into the payloads, and the sender is told where that is impossible.
 *
 * <p><b>Threads.</b> Thread-safe; each method concerns the transaction of the calling thread.
 */
final class EntityIds {
    private static final System.Logger LOG = System.getLogger(EntityIds.class.getName());
    private static final int MAX_PAYLOADS = 100_000;
    private static final int MAX_BYTES = 32 << 20;

    private static final String FLUSH = "; call EntityManager.flush() before the send";
    private static final String TOO_MANY =
            "the transaction has sent too much since its last flush" + FLUSH;

    private final EntitySearch search = new EntitySearch();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final boolean strict;

    EntityIds(boolean strict) {
        this.strict = strict;
    }

    /** Tells the sender if a result, which cannot wait for the commit, needs an id of a value. */
    void requireAssigned(@Nullable Object value, Supplier<?> result, String reason) {
        List<GeneratedId> ids = search.unassignedIn(value);
        if (!ids.isEmpty() && PayloadTemplate.dependsOn(ids, result)) {
            tell(ids.get(0), reason + FLUSH);
        }
    }

    /**
     * Returns the template of a payload that has to wait for ids.
     *
     * @param encode encodes the value again
     */
    Optional<PayloadTemplate> template(
            Jta jta, @Nullable Object value, Payload plain, Supplier<Payload> encode) {
        List<GeneratedId> ids = search.unassignedIn(value);
        if (ids.isEmpty()) {
            return Optional.empty();
        }
        Optional<PayloadTemplate> template = PayloadTemplate.of(ids, plain, encode);
        if (template.isEmpty()) {
            tell(
                    ids.get(0),
                    "its payload is binary, or has a value that is computed from the id" + FLUSH);
        } else if (template.get().hasGaps() && !waiting(jta).makeRoom()) {
            tell(ids.get(0), TOO_MANY);
            return Optional.empty();
        }
        return template.filter(PayloadTemplate::hasGaps);
    }

    /** Lets the commit finish an entry, and returns the action that takes this back. */
    Runnable finishLater(Jta jta, PayloadTemplate template, JoinedWork.Entry entry) {
        return waiting(jta).add(new Unfinished(template, entry));
    }

    private Waiting waiting(Jta jta) {
        return jta.resource(this, Waiting.class, () -> new Waiting(jta));
    }

    private void tell(GeneratedId id, String reason) {
        String problem = "the receiver would not get the generated " + id + ", because " + reason;
        if (strict) {
            throw MpregRequestException.field("payload", problem);
        }
        if (warned.add(problem)) {
            LOG.log(System.Logger.Level.WARNING, "{0}. Edition 0.6 refuses this", problem);
        }
    }

    private record Unfinished(PayloadTemplate template, JoinedWork.Entry entry) {}

    /** The unfinished payloads of one transaction. */
    private final class Waiting {
        private final Jta jta;
        private final Queue<Unfinished> payloads = new ArrayDeque<>();
        private long bytes;
        private boolean scheduled;

        Waiting(Jta jta) {
            this.jta = jta;
        }

        boolean makeRoom() {
            finishAssigned();
            return payloads.size() < MAX_PAYLOADS && bytes < MAX_BYTES;
        }

        Runnable add(Unfinished payload) {
            payloads.add(payload);
            bytes += payload.template.size();
            if (!scheduled) {
                jta.beforeCompletion(this::beforeCommit);
                scheduled = true;
            }
            return () -> bytes -= payloads.remove(payload) ? payload.template.size() : 0;
        }

        /* A provider that has joined the transaction after the send flushes after this call, so a second one follows. */
        private void beforeCommit() {
            scheduled = false;
            finishAssigned();
            if (!payloads.isEmpty()) {
                jta.beforeCompletion(this::finishAll);
            }
        }

        private void finishAssigned() {
            while (!payloads.isEmpty() && payloads.element().template.missing().isEmpty()) {
                finishFirst();
            }
        }

        private void finishAll() {
            while (!payloads.isEmpty()) {
                payloads.element()
                        .template
                        .missing()
                        .ifPresent(
                                id ->
                                        tell(
                                                id,
                                                "the transaction has not stored that entity; persist it, send the result of merge, or send another type"));
                finishFirst();
            }
        }

        private void finishFirst() {
            Unfinished first = payloads.remove();
            bytes -= first.template.size();
            if (!first.entry.finish(first.template.filled())) {
                tell(first.template.firstId(), TOO_MANY);
            }
        }
    }
}
