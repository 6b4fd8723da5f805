package io.mpreg.reactive;

import io.mpreg.api.MpregClient;
import io.mpreg.api.spi.EjbLifecycle;
import io.mpreg.client.ApplicationRuntime;
import io.mpreg.client.Receivers;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eclipse.microprofile.reactive.messaging.spi.IncomingConnectorFactory;
import org.eclipse.microprofile.reactive.messaging.spi.OutgoingConnectorFactory;
import org.eclipse.microprofile.reactive.streams.operators.PublisherBuilder;
import org.eclipse.microprofile.reactive.streams.operators.ReactiveStreams;
import org.eclipse.microprofile.reactive.streams.operators.SubscriberBuilder;

/**
 * The connector {@code mpreg}. The container calls it; applications only configure it.
 *
 * <pre>{@code
 * mp.messaging.incoming.orders.connector=mpreg
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe. Nothing waits for a node on a thread of the caller.
 *
 * <p><b>Failure.</b> Wrong attributes fail the deployment with {@link
 * io.mpreg.api.ErrorCode#BAD_CONFIGURATION}.
 *
 * @since 0.3
 */
@ApplicationScoped
@Connector("mpreg")
public class MpregConnector implements IncomingConnectorFactory, OutgoingConnectorFactory {

    /** Before the application's observers, and before the server cancels the streams. */
    private static final int FIRST = 10;

    /** The time that a stopping application gives the messages under way. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    @Inject MpregClient client;
    @Inject PayloadTypes types;
    @Inject Receivers receivers;
    @Inject EjbLifecycle ejbs;
    @Inject Instance<ApplicationRuntime> runtime;

    private Channels channels;

    /** Creates the connector; called by the container. */
    public MpregConnector() {}

    @PostConstruct
    void create() {
        channels = new Channels(client, types::of, types.methods(), receivers);
    }

    @Override
    public PublisherBuilder<? extends Message<?>> getPublisherBuilder(Config config) {
        return ReactiveStreams.fromPublisher(channels.incoming(config));
    }

    @Override
    public SubscriberBuilder<? extends Message<?>, Void> getSubscriberBuilder(Config config) {
        return ReactiveStreams.fromSubscriber(channels.outgoing(config));
    }

    void started(@Observes @Priority(FIRST) @Initialized(ApplicationScoped.class) Object event) {
        if (!channels.threads().hasStarted()) {
            channels.follow(ejbs, GRACE);
            channels.start(runtime.get());
        }
    }

    void stopping(
            @Observes @Priority(FIRST) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        channels.stop(GRACE);
    }
}
