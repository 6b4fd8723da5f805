package io.mpreg.client.schedule;

import io.mpreg.api.MpregException;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleInfo;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.schedule.ScheduleForms;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Schedules over a connection. */
public record RemoteSchedules(Connection connection, ValueCodec codec)
        implements ScheduleClient, ApplicationDeclarer {

    @Override
    public boolean put(ScheduleSpec spec) {
        return call(ScheduleForms.PUT, encoded(spec));
    }

    @Override
    public List<String> declare(String application, List<ScheduleSpec> specs) {
        return declare(application, specs, List.of());
    }

    @Override
    public List<String> declare(
            String application, List<ScheduleSpec> specs, List<String> definitions) {
        return call(
                ScheduleForms.DECLARE,
                new ScheduleForms.Declare(
                        application, specs.stream().map(this::encoded).toList(), definitions));
    }

    @Override
    public Runnable declareReceivers(String application, List<String> receivers) {
        ReceiverDeclaration declaration =
                new ReceiverDeclaration(
                        new ScheduleForms.Running(
                                application,
                                receivers,
                                codec.edition().has(EditionOption.ORPHANS_STAY)),
                        connection);
        // It stays after a refusal, because the next link may lead to an upgraded node.
        connection.registrations().add(declaration);
        call(ScheduleForms.RECEIVERS, declaration.receivers());
        return () -> connection.registrations().remove(declaration);
    }

    private ScheduleSpec encoded(ScheduleSpec spec) {
        spec.check();
        return spec.payload(codec.encode(spec.payload()));
    }

    @Override
    public boolean remove(String schedule) {
        return call(ScheduleForms.REMOVE, schedule);
    }

    @Override
    public void pause(String schedule) {
        call(ScheduleForms.PAUSE, schedule);
    }

    @Override
    public void resume(String schedule) {
        call(ScheduleForms.RESUME, schedule);
    }

    @Override
    public Instant run(String schedule) {
        return call(ScheduleForms.RUN, schedule);
    }

    @Override
    public Optional<ScheduleInfo> find(String schedule) {
        return call(ScheduleForms.GET, schedule);
    }

    @Override
    public List<ScheduleInfo> list() {
        ScheduleForms.Listed page = call(ScheduleForms.LIST, Optional.empty());
        List<ScheduleInfo> all = new ArrayList<>(page.schedules());
        while (page.more()) {
            page = call(ScheduleForms.LIST, Optional.of(all.get(all.size() - 1).name()));
            all.addAll(page.schedules());
        }
        return all;
    }

    private <Q, R> R call(Operation<Q, R> operation, Q request) {
        try {
            return connection.call(operation, request);
        } catch (MpregException e) {
            throw ClientFailures.ofNewOperation(operation.name(), e);
        }
    }
}
