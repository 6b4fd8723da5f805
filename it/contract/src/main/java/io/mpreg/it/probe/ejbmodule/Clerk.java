package io.mpreg.it.probe.ejbmodule;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Consumers that write a row and send to the queue that their message names. */
@Stateless
public class Clerk {

    @PersistenceContext EntityManager database;
    @Inject Event<SendingRow> written;
    @Inject MpregClient mpreg;

    @MpregConsumer(queue = "write")
    public void write(String id) {
        SendingRow row = new SendingRow(id);
        database.persist(row);
        written.fire(row);
    }

    @MpregConsumer(queue = "send-first")
    public void sendFirst(String id) {
        mpreg.queues().send(id, "first");
        write(id);
    }

    @MpregConsumer(queue = "write-first")
    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void writeFirst(String id) {
        database.createNativeQuery("DELETE FROM probe_rows WHERE label = ''").executeUpdate();
        mpreg.queues().send(id, "second");
    }

    /** An observer that sends after the commit. */
    @ApplicationScoped
    public static class Follower {
        @Inject MpregClient mpreg;

        void committed(@Observes(during = TransactionPhase.AFTER_SUCCESS) SendingRow row) {
            mpreg.queues().send(row.label(), "committed");
        }
    }
}
