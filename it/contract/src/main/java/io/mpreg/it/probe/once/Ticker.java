package io.mpreg.it.probe.once;

import io.mpreg.api.MpregClient;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.schedule.OverlapPolicy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;

/** A scheduled method that several applications share. Its first run of all fails. */
@ApplicationScoped
public class Ticker {

    public static final String NAME = "once-tick";

    @Inject MpregClient mpreg;

    @MpregSchedule(
            name = NAME,
            every = "${once.every}",
            missed = MissedPolicy.ALL,
            overlap = OverlapPolicy.ALLOW,
            backoff = "10ms")
    public void tick(Instant due) {
        if (mpreg.counters().increment(NAME) == 1) {
            Diary.note("failed " + due.toEpochMilli());
            throw new IllegalStateException("the first run fails");
        }
        Diary.note("tick " + due.toEpochMilli() + " " + Diary.application());
    }
}
