package io.mpreg.it.probe.transactions;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Sender;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.List;

/** Sends entities before the database has generated their ids. */
@ApplicationScoped
public class Tickets {
    /** The queue of all messages, and the topic that a test binds it to. */
    public static final String QUEUE = "tickets";

    /** A payload around entities. */
    public record Sold(List<Ticket> tickets) {}

    @PersistenceContext EntityManager database;
    @Inject MpregClient mpreg;

    @Inject
    @MpregQueue(QUEUE)
    Sender<Ticket> sender;

    /**
     * Sends a ticket in every way, and then changes it.
     *
     * @param how {@code persist-first}, {@code persist-last} or {@code persist-never}
     */
    @Transactional
    public Ticket sell(String id, String how) {
        Ticket ticket = new Ticket();
        if (how.equals("persist-first")) {
            database.persist(ticket);
        }
        ticket.getSeats().add(new Seat());
        sender.send(ticket);
        mpreg.queues().send(QUEUE, "between");
        mpreg.queues().send(QUEUE, new Sold(List.of(ticket)));
        mpreg.queues().sendVia(QUEUE, ticket);
        mpreg.topics().publish(QUEUE, ticket);
        mpreg.rpc()
                .submit(
                        RpcRequest.of(Command.of("both", "mpreg.echos", ticket, Ref.signal("sold")))
                                .requestId(id));
        mpreg.rpc().signal(id, "sold", ticket);
        ticket.relabel("changed");
        if (how.equals("persist-last")) {
            database.persist(ticket);
        }
        return ticket;
    }
}
