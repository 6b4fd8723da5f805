package io.mpreg.api.cdi.method;

import io.mpreg.api.Registration;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.spi.ApplicationDeclarer;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The statement to a node that an instance of the application runs with some durable receivers. */
record ReceiverAnnouncement(Runnable withdraw) implements Registration {

    static TrackedRegistration<Registration> tracked(
            String application, List<ServedMethod> methods, Set<String> ofAdapters) {
        List<String> receivers =
                Stream.concat(
                                methods.stream()
                                        .flatMap(method -> method.durableReceiver().stream()),
                                ofAdapters.stream())
                        .distinct()
                        .sorted()
                        .toList();
        return new TrackedRegistration<>(
                "the list of durable receivers",
                (client, id) ->
                        new ReceiverAnnouncement(
                                client.schedules() instanceof ApplicationDeclarer node
                                        ? node.declareReceivers(application, receivers)
                                        : () -> {}));
    }

    @Override
    public String id() {
        return "receivers";
    }

    @Override
    public void close() {
        withdraw.run();
    }
}
