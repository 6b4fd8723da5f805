package io.mpreg.sample.orders;

import io.mpreg.api.MpregClient;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.schedule.ScheduleInfo;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;

/** The nightly job: sums up the orders of a day, once in the cluster. */
@ApplicationScoped
public class NightlyClosing {

    private static final String SCHEDULE = "order-desk-closing";
    private static final int LATEST = 7;

    @PersistenceContext EntityManager database;
    @Inject MpregClient mpreg;

    /**
     * Closes the day that ends at the due time, also if the run is late. It needs no check for
     * duplicates: the inbox records the run in the same transaction.
     */
    @MpregSchedule(
            name = SCHEDULE,
            cron = "${order-desk.closing:0 3 * * *}",
            zone = "Europe/Berlin")
    @Transactional
    public void close(ZonedDateTime due) {
        long end = due.toInstant().toEpochMilli();
        String query =
                """
                select count(o), sum(o.cents) from PurchaseOrder o
                where o.placedAt > :dayBegin and o.placedAt <= :dayEnd
                """;
        Object[] sums =
                database.createQuery(query, Object[].class)
                        .setParameter("dayBegin", due.minusDays(1).toInstant().toEpochMilli())
                        .setParameter("dayEnd", end)
                        .getSingleResult();
        long cents = sums[1] instanceof Number sum ? sum.longValue() : 0;
        Closing closing = new Closing(end, ((Number) sums[0]).longValue(), cents);
        database.persist(closing);
        mpreg.topics().publish("order-desk.closed", closing.figures());
    }

    /** Starts an additional run, on whichever node takes it. */
    public void runNow() {
        mpreg.schedules().run(SCHEDULE);
    }

    /** Returns the time of the next run; empty while the schedule is paused or not yet declared. */
    public Optional<Instant> next() {
        return mpreg.schedules().find(SCHEDULE).flatMap(ScheduleInfo::next);
    }

    /** Returns the newest closings. */
    @Transactional
    public List<ClosedDay> latest() {
        return database
                .createQuery("select c from Closing c order by c.dueAt desc", Closing.class)
                .setMaxResults(LATEST)
                .getResultList()
                .stream()
                .map(Closing::figures)
                .toList();
    }
}
