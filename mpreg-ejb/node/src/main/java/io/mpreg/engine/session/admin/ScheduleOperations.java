package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.SCHEDULE;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.engine.gate.Action;
import io.mpreg.engine.schedule.NodeSchedules;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.wire.schedule.ScheduleForms;

/** The operations that show and change schedules. */
public final class ScheduleOperations {

    private ScheduleOperations() {}

    public static void operations(OperationRows<NodeSchedules> rows) {
        rows.add(ScheduleForms.PUT, SCHEDULE, WORKER, NodeSchedules::put)
                .provisionalIf((client, spec) -> client.hasProvisionalChanges());
        rows.add(
                        ScheduleForms.DECLARE,
                        SCHEDULE,
                        WORKER,
                        (schedules, all) ->
                                schedules.declare(
                                        all.application(), all.schedules(), all.definitions()))
                .provisionalIf((client, all) -> client.hasProvisionalChanges());
        rows.add(ScheduleForms.REMOVE, SCHEDULE, WORKER, NodeSchedules::remove)
                .provisionalIf((client, name) -> client.hasProvisionalChanges());
        rows.addVoid(ScheduleForms.PAUSE, SCHEDULE, WORKER, NodeSchedules::pause)
                .provisionalIf((client, name) -> client.hasProvisionalChanges());
        rows.addVoid(ScheduleForms.RESUME, SCHEDULE, WORKER, NodeSchedules::resume)
                .provisionalIf((client, name) -> client.hasProvisionalChanges());
        rows.add(ScheduleForms.RUN, SCHEDULE, WORKER, NodeSchedules::run);
        rows.add(ScheduleForms.GET, SCHEDULE, WORKER, NodeSchedules::find);
        rows.add(ScheduleForms.LIST, SCHEDULE, WORKER, NodeSchedules::page);
    }

    /** Adds the declaration of receivers, which lasts as long as its session. */
    public static void declarations(OperationRows<SessionCore> rows) {
        rows.addVoid(
                ScheduleForms.RECEIVERS,
                Action.REGISTER,
                WORKER,
                ScheduleOperations::declareReceivers);
    }

    private static void declareReceivers(SessionCore session, ScheduleForms.Running request) {
        if (!session.permissions().allowsAny(Action.REGISTER)) {
            throw session.permissions()
                    .deny(
                            Action.REGISTER,
                            ScheduleForms.RECEIVERS.name(),
                            "only a user who may register some function declares receivers");
        }
        Runnable withdraw =
                session.client()
                        .schedules()
                        .declareReceivers(
                                request.application(), request.receivers(), request.orphansStay());
        if (session.isClosed()) {
            withdraw.run();
        }
    }
}
