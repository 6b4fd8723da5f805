package io.mpreg.it.probe.transactions;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A saga of annotated functions. Its steps and its end are noted at once in the queue that has the
 * test's id.
 */
@ApplicationScoped
public class Saga {

    private static final String ENDS = "saga-ends";

    private final Set<String> tried = ConcurrentHashMap.newKeySet();

    @PersistenceContext EntityManager database;
    @Inject MpregClient mpreg;

    @Inject
    @MpregTransactions(TransactionMode.IGNORE)
    MpregClient notes;

    /** Returns a saga of two bookings and a last step, which may {@code fail} or {@code refuse}. */
    static RpcRequest request(String id, String ending) {
        return RpcRequest.inOrder(
                        Command.of("a", "saga.book", id, "a")
                                .compensate("saga.undo", id, Ref.to("a")),
                        Command.of("b", "saga.book", id, "b")
                                .compensate("saga.undo", id, Ref.to("b")),
                        Command.of("last", "saga.last", id, ending)
                                .retry(
                                        Retry.attempts(2)
                                                .backoff(Duration.ofMillis(1))
                                                .on(IOException.class)))
                .requestId(id)
                .onEnd(EndTarget.queue(ENDS));
    }

    @MpregFunction("saga.book")
    @Transactional
    public String book(String id, String step) {
        database.persist(new Row(id));
        notes.queues().send(id, step);
        return "booking " + step;
    }

    /**
     * A step of plain JPA code. Its first try fails after its writes, and its last change is not
     * flushed.
     */
    @MpregFunction("saga.pay")
    public void pay(String id) throws IOException {
        database.persist(new Row(id + " payment"));
        database.flush();
        mpreg.queues().send(id, "paid");
        if (tried.add(id)) {
            throw new IOException(Script.CAUSE);
        }
        database.createQuery("SELECT r FROM ProbeRow r WHERE r.label = :label", Row.class)
                .setParameter("label", id)
                .getSingleResult()
                .relabel(id + " settled");
    }

    /** A step whose value is complete only after the flush, as an entity with a generated id is. */
    @MpregFunction("saga.file")
    public List<String> file(String id) {
        List<String> inserted = new ArrayList<>();
        database.persist(new Row(id, () -> inserted.add(id)));
        return inserted;
    }

    @MpregFunction("saga.undo")
    public void undo(String id, String booking) {
        notes.queues().send(id, "undo " + booking);
    }

    @MpregFunction("saga.last")
    @Transactional
    public void last(String id, String ending) throws IOException {
        notes.queues().send(id, ending);
        if (ending.equals("fail")) {
            throw new FileNotFoundException(Script.CAUSE);
        }
        if (ending.equals("refuse")) {
            throw new MpregRefusalException("Declined", Script.CAUSE);
        }
    }

    @MpregConsumer(queue = ENDS)
    @Transactional
    public void ended(RpcResult result) {
        String error =
                result.outcomes().values().stream()
                        .flatMap(outcome -> outcome.error().stream())
                        .map(one -> (one.refusal() ? " refusal " : " failure ") + one.type())
                        .findFirst()
                        .orElse("");
        notes.queues()
                .send(
                        result.requestId(),
                        result.state() + " " + result.result("a").as(String.class) + error);
    }
}
