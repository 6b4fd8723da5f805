package io.mpreg.api.cdi.method;

import io.mpreg.api.Registration;
import io.mpreg.api.cdi.node.ForeignDeclarations;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.spi.ApplicationDeclarer;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The statement to a node that an instance of the application runs with some durable receivers.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ReceiverAnnouncement implements Registration {
    private final Function<List<String>, Runnable> declare;
    private final List<String> receivers;
    private final ForeignDeclarations foreign;
    private volatile Runnable withdraw;

    private ReceiverAnnouncement(
            Function<List<String>, Runnable> declare,
            List<String> receivers,
            ForeignDeclarations foreign) {
        this.declare = declare;
        this.receivers = receivers;
        this.foreign = foreign;
        this.withdraw = declare.apply(receivers);
    }

    static TrackedRegistration<Registration> tracked(
            String application,
            List<ServedMethod> methods,
            Set<String> ofAdapters,
            ForeignDeclarations foreign) {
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
                (client, id) -> {
                    Function<List<String>, Runnable> declare =
                            all ->
                                    client.schedules() instanceof ApplicationDeclarer node
                                            ? node.declareReceivers(application, all)
                                            : () -> {};
                    ReceiverAnnouncement made =
                            new ReceiverAnnouncement(declare, receivers, foreign);
                    foreign.claimWith(made::includeOnce);
                    return made;
                });
    }

    /* Each declaration replaces the one before it, and the node remembers who has had a claim. */
    private void includeOnce(List<String> others) {
        if (receivers.containsAll(others)) {
            return;
        }
        try {
            replace(Stream.concat(receivers.stream(), others.stream()).distinct().toList());
        } finally {
            replace(receivers);
        }
    }

    private void replace(List<String> all) {
        withdraw.run();
        withdraw = declare.apply(all);
    }

    @Override
    public String id() {
        return "receivers";
    }

    @Override
    public void close() {
        foreign.claimWith(null);
        withdraw.run();
    }
}
