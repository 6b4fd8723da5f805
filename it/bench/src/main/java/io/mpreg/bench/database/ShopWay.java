package io.mpreg.bench.database;

import io.mpreg.bench.beans.app.Part;

/** A way from an order to its rows. */
enum ShopWay {
    SINGLE("mpreg", "SingleOrders", Part.QUEUE),
    BATCHED("mpreg", "BatchedOrders", Part.QUEUE),
    SCHEDULER("db-scheduler", "scheduler.ScheduledOrders", Part.QUEUE),
    /** The two transactions with a hand-over in memory, which a crash would lose. */
    FLOOR("floor", "BareOrders", Part.QUEUE),
    SAGAS("mpreg", "Sagas", Part.CALL),
    DBOS("dbos", "dbos.DbosSagas", Part.CALL),
    STEPS("mpreg", "Chain$OfSteps", Part.CALL),
    STAGES("mpreg", "Chain$OfStages", Part.CALL),
    ROUNDS("mpreg", "Chain$OfRounds", Part.CALL);

    static final String APPLICATION = ShopWay.class.getPackageName() + ".app";

    final String subject;
    final String transport;

    /** A queue's order counts at its invoice, and a call when it returns. */
    final Part part;

    ShopWay(String subject, String transport, Part part) {
        this.subject = subject;
        this.transport = ShopWay.class.getPackageName() + ".app." + transport;
        this.part = part;
    }

    /** Returns its name in the setting {@code parts}. */
    String group() {
        return switch (this) {
            case SINGLE, BATCHED, SCHEDULER, FLOOR -> "orders";
            case SAGAS, DBOS -> "sagas";
            case STEPS, STAGES, ROUNDS -> "stages";
        };
    }

    boolean isPeer() {
        return !subject.equals("mpreg");
    }

    /** Returns whether another server than the sender's writes the invoice, if there is one. */
    boolean crossesServers() {
        return this == SINGLE || this == BATCHED;
    }

    /** Returns the name of its jars in {@code peers}; empty if it needs none. */
    String library() {
        return this == SCHEDULER ? subject : this == DBOS ? "transact" : "";
    }
}
