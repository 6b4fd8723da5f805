package io.mpreg.it.compatibility.twin.program;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.it.compatibility.twin.program.Job.Conduct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/** The bean through which the steps of a program act, and which is the body of its receivers. */
@ApplicationScoped
public class Desk {
    static final String FORWARDED = "forwarded";

    private final Stage stage = Stage.current();
    @Inject MpregClient mpreg;

    @Inject
    @Named(Database.NAME)
    Instance<DataSource> database;

    @Inject Instance<TransactionManager> manager;

    /** The exception that rolls a step back, and carries its result. */
    static final class Rollback extends RuntimeException {
        private static final long serialVersionUID = 1;

        Rollback(String result) {
            super(result);
        }
    }

    @Produces
    @Singleton
    @Named(Database.NAME)
    DataSource openDatabase() {
        return stage.database().open(manager.isResolvable());
    }

    public MpregClient mpreg() {
        return mpreg;
    }

    /** Runs a step in a transaction with a row. Editions without JTA in the kit just run it. */
    @Transactional(rollbackOn = Exception.class)
    public String transact(String step, boolean commit, Callable<String> work) throws Exception {
        insert(step);
        String result = work.call();
        if (!commit) {
            throw new Rollback(result);
        }
        return result;
    }

    /** Notes a try of a receiver, writes its row, and does what the job says. */
    public String work(String receiver, Job job) throws Exception {
        String work = receiver + " got " + job;
        int attempt = stage.receptions().begin(work, stage.elapsed());
        if (job.conduct() == Conduct.TRUNCATES_AND_FAILS_ONCE) {
            Database.execute(database.get(), "TRUNCATE TABLE SCRATCH");
        }
        insert(work);
        if (job.conduct() == Conduct.FORWARDS || job.conduct() == Conduct.FORWARDS_AND_FAILS_ONCE) {
            mpreg.queues().send(FORWARDED, work);
        }
        switch (job.conduct()) {
            case FORWARDS_AND_FAILS_ONCE, TRUNCATES_AND_FAILS_ONCE -> {
                if (attempt == 1) {
                    throw new IllegalStateException("planned");
                }
            }
            case FAILS_TWICE -> {
                if (attempt <= 2) {
                    throw new IOException("planned");
                }
            }
            case FAILS_ALWAYS -> throw new IllegalStateException("planned");
            case REFUSES -> throw new MpregRefusalException("Planned", "planned");
            case FAILS_ONCE_THEN_REFUSES ->
                    throw attempt == 1
                            ? new IllegalStateException("planned")
                            : new MpregRefusalException("Planned", "planned");
            case IS_SLOW_ONCE -> {
                if (attempt == 1) {
                    stage.awaitNextRound();
                }
            }
            case WORKS, FORWARDS -> {}
        }
        stage.receptions().end(work, receiver, job);
        return job.id();
    }

    /** Notes something that a bean has seen. The order of the notes on a subject is ignored. */
    public void note(String subject, Object value) {
        stage.receptions().note(subject, String.valueOf(value));
    }

    /** Notes the time at which a bean has seen something. */
    public void noteTime(String subject) {
        note(subject, stage.receptions().coarse(stage.elapsed()));
    }

    private void insert(String work) throws SQLException {
        Database.execute(database.get(), "INSERT INTO WORK VALUES ('" + work + "')");
    }
}
