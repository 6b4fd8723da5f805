package io.mpreg.ledger;

import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Kind;
import io.mpreg.ledger.app.PartnerService;
import io.mpreg.ledger.app.PartnerService.Answer;
import io.mpreg.ledger.app.PartnerService.Request;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * The partners' service, which fails on demand and counts the tries of each booking. Thread-safe.
 */
public final class MockPartners {

    /** The tries of work beside a fault. A queue that moves to its replicas may repeat one. */
    static final int HEALTHY_TRIES = 2;

    /**
     * The tries of work that a fault hits. Pauses that double from a second need half an hour for
     * more.
     */
    static final int FAILING_TRIES = 12;

    private record Booking(Kind kind, long id) {}

    /**
     * A notification that waits for its answer, within the transaction that has booked its entry.
     */
    record Held(int node, Kind kind, Entry entry) {}

    /**
     * The calls for one booking.
     *
     * @param notified the position of its last notification among all requests, or 0
     */
    private record Tries(int made, int allowed, long notified) {
        Tries plus(Tries more) {
            return new Tries(
                    made + more.made,
                    Math.max(allowed, more.allowed),
                    Math.max(notified, more.notified));
        }
    }

    private final Map<Booking, Tries> tries = new HashMap<>();
    private BiPredicate<Kind, Entry> hit = (kind, entry) -> false;
    private Map<Request, Answer> failures = Map.of();
    private CompletableFuture<Boolean> awake = CompletableFuture.completedFuture(true);
    private final List<Held> held = new ArrayList<>();
    private BiConsumer<Kind, Entry> observer = (kind, entry) -> {};
    private volatile Site.Action confirmation = () -> {};
    private final StageGate gate = new StageGate();
    private long requests;

    /** Returns the service as the application of one node reaches it. */
    public PartnerService at(int node) {
        return (request, kind, entry) -> {
            if (request == Request.CONFIRM) {
                return confirm();
            }
            if (request == Request.STOPPING) {
                gate.stopping(node);
                return Answer.OK;
            }
            if (request == Request.PLANNING || request == Request.PLANNED) {
                gate.pass(node, request, entry);
            }
            if (request != Request.CHECK && request != Request.NOTIFY) {
                return answerProcess(request, entry);
            }
            // Like the read of a socket, this wait ignores an interrupt.
            turn(node, request, kind, entry).join();
            return answer(request, kind, entry);
        };
    }

    StageGate gate() {
        return gate;
    }

    private synchronized Answer answerProcess(Request request, Entry entry) {
        return request != Request.PLANNED && hit.test(Kind.STEP, entry)
                ? failures.values().stream().findAny().orElse(Answer.OK)
                : Answer.OK;
    }

    private Answer confirm() throws IOException {
        try {
            confirmation.run();
            return Answer.OK;
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private synchronized CompletableFuture<Boolean> turn(
            int node, Request request, Kind kind, Entry entry) {
        if (request != Request.NOTIFY || !hit.test(kind, entry) || awake.isDone()) {
            return CompletableFuture.completedFuture(true);
        }
        held.add(new Held(node, kind, entry));
        return awake;
    }

    private synchronized Answer answer(Request request, Kind kind, Entry entry) {
        requests++;
        observer.accept(kind, entry);
        boolean isHit = hit.test(kind, entry);
        tries.merge(
                new Booking(kind, entry.id()),
                new Tries(
                        request == Request.CHECK ? 1 : 0,
                        // A message runs with its batch, and then alone.
                        (isHit ? FAILING_TRIES : HEALTHY_TRIES) * (kind == Kind.BATCH ? 2 : 1),
                        request == Request.NOTIFY ? requests : 0),
                Tries::plus);
        return isHit ? failures.getOrDefault(request, Answer.OK) : Answer.OK;
    }

    /** Tells an observer of each answer to a booking. */
    synchronized void observe(BiConsumer<Kind, Entry> answered) {
        observer = answered;
    }

    /** Sets the action that runs while a desk waits for its confirmation. */
    void onConfirm(Site.Action action) {
        confirmation = action;
    }

    /** Answers every request, and expects the retries that another fault causes for some kinds. */
    synchronized void expectRetries(Kind... kinds) {
        hit = (kind, entry) -> List.of(kinds).contains(kind);
        failures = Map.of();
    }

    synchronized void fail(int partner, Request request, Answer answer) {
        hit = (kind, entry) -> entry.partner() == partner;
        failures = Map.of(request, answer);
    }

    /** Holds the notifications of one partner's steps and compensations until {@link #recover}. */
    synchronized void hang(int partner) {
        hit = (kind, entry) -> kind.isOfSaga() && entry.partner() == partner;
        awake = new CompletableFuture<>();
    }

    /** Holds all notifications until {@link #release}, and expects retries. */
    synchronized void hold() {
        expectRetries(Kind.values());
        awake = new CompletableFuture<>();
    }

    synchronized List<Held> held() {
        return List.copyOf(held);
    }

    synchronized void release() {
        awake.complete(true);
        held.clear();
    }

    synchronized boolean wasNotified(Kind kind, Entry entry) {
        Tries made = tries.get(new Booking(kind, entry.id()));
        return made != null && made.notified > 0;
    }

    synchronized void recover() {
        release();
        expectRetries();
    }

    /** Replaces the rows of the table {@code calls}. */
    synchronized void writeTo(Tables tables) throws SQLException {
        List<String> rows = new ArrayList<>();
        tries.forEach(
                (booking, count) ->
                        rows.add(
                                "('%s', %s, %s, %s, %s)"
                                        .formatted(
                                                booking.kind,
                                                booking.id,
                                                count.made,
                                                count.allowed,
                                                count.notified)));
        tables.execute("DELETE FROM calls");
        if (!rows.isEmpty()) {
            tables.insert("calls", rows);
        }
    }
}
