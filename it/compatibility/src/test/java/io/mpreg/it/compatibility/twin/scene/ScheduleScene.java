package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.schedule.OverlapPolicy;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.it.compatibility.twin.program.Desk;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Job;
import io.mpreg.it.compatibility.twin.program.Job.Conduct;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import io.mpreg.it.compatibility.twin.program.Setup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.ZonedDateTime;
import java.util.List;

/** An annotated schedule whose runs fail, and one that code registers. */
public final class ScheduleScene implements Scene {

    @ApplicationScoped
    static class Clockwork {
        private static final List<Conduct> CONDUCTS =
                List.of(
                        Conduct.WORKS,
                        Conduct.FORWARDS_AND_FAILS_ONCE,
                        Conduct.FORWARDS,
                        Conduct.FAILS_TWICE,
                        Conduct.REFUSES,
                        Conduct.FAILS_ALWAYS);

        @Inject Desk desk;

        @MpregSchedule(name = "tick", cron = "* * * * *")
        void tick(ZonedDateTime due) throws Exception {
            int minute = due.getMinute();
            desk.work(
                    "schedule", new Job("minute" + minute, CONDUCTS.get(minute % CONDUCTS.size())));
        }
    }

    @Override
    public void write(Script script) {
        Dice dice = script.dice();
        script.deploy(Clockwork.class);
        OverlapPolicy overlap = dice.oneOf(OverlapPolicy.values());
        MissedPolicy missed =
                overlap == OverlapPolicy.SKIP
                        ? MissedPolicy.ONCE
                        : dice.oneOf(MissedPolicy.values());
        String cron = dice.oneOf("* * * * *", "*/2 * * * *", "3,5 * * * *");
        ScheduleSpec spec =
                ScheduleSpec.of("coded")
                        .cron(cron)
                        .queue("due")
                        .payload("due")
                        .missed(missed)
                        .overlap(overlap);
        script.step(
                0, "create due", server -> server.mpreg().queues().create(QueueSpec.named("due")));
        script.step(
                0,
                "schedule %s missed=%s overlap=%s".formatted(cron, missed, overlap),
                server -> server.mpreg().schedules().put(spec));
        if (dice.chance(40)) {
            script.command(2, "pause coded", mpreg -> mpreg.schedules().pause("coded"));
            script.command(5, "resume coded", mpreg -> mpreg.schedules().resume("coded"));
        }
        for (int round = 4; round <= Setup.LAST_ROUND; round++) {
            script.step(
                    round,
                    "last and next run of coded",
                    server ->
                            server.mpreg()
                                    .schedules()
                                    .find("coded")
                                    .map(info -> info.last() + " " + info.next()));
        }
        script.step(
                Setup.LAST_ROUND,
                "remove coded",
                server -> server.mpreg().schedules().remove("coded"));
        script.command(Setup.LAST_ROUND, "pause tick", mpreg -> mpreg.schedules().pause("tick"));
        Sends.inspect(script, Script.END, "due");
        Sends.inspect(script, Script.END, MpregSchedule.QUEUES + "tick");
    }
}
