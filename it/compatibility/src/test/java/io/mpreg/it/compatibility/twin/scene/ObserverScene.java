package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.it.compatibility.twin.program.Desk;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import io.mpreg.it.compatibility.twin.program.Step.Transaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;

/** Observers that send in each phase of a transaction. */
public final class ObserverScene implements Scene {

    record Change(String id, TransactionPhase phase) {}

    @ApplicationScoped
    static class Observers {
        @Inject Desk desk;
        @Inject Event<Change> changes;

        String fire(Change change) {
            changes.fire(change);
            return "fired";
        }

        void before(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Change change) {
            send(change, TransactionPhase.BEFORE_COMPLETION);
        }

        void succeeded(@Observes(during = TransactionPhase.AFTER_SUCCESS) Change change) {
            send(change, TransactionPhase.AFTER_SUCCESS);
        }

        void failed(@Observes(during = TransactionPhase.AFTER_FAILURE) Change change) {
            send(change, TransactionPhase.AFTER_FAILURE);
        }

        private void send(Change change, TransactionPhase phase) {
            if (change.phase() == phase) {
                desk.mpreg().queues().send("observed", change.id() + " in " + phase);
            }
        }

        @MpregConsumer(queue = "observed")
        void consume(String text) {
            desk.note("message of the observer of " + text, "arrived");
        }
    }

    @Override
    public void write(Script script) {
        Dice dice = script.dice();
        script.deploy(Observers.class);
        int number = 0;
        for (int round : script.rounds(1, 3)) {
            Transaction end = dice.oneOf(Transaction.COMMITTED, Transaction.ROLLED_BACK);
            Change change =
                    new Change(
                            "e" + ++number + " " + end,
                            dice.oneOf(
                                    TransactionPhase.BEFORE_COMPLETION,
                                    TransactionPhase.AFTER_SUCCESS,
                                    TransactionPhase.AFTER_FAILURE));
            script.step(
                    round,
                    end,
                    "fire " + change,
                    server -> server.bean(Observers.class).fire(change));
        }
    }
}
