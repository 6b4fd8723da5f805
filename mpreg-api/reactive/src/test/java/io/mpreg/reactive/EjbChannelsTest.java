package io.mpreg.reactive;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.spi.EjbLifecycle;
import io.mpreg.client.ApplicationRuntime;
import io.mpreg.client.Receivers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Channels whose methods need EJBs. */
class EjbChannelsTest {

    private static final class Ejbs implements EjbLifecycle {
        final CompletableFuture<Void> started = new CompletableFuture<>();
        final List<Runnable> stops = new ArrayList<>();

        @Override
        public boolean limits(Class<?> beanClass) {
            return true;
        }

        @Override
        public CompletionStage<Void> started() {
            return started;
        }

        @Override
        public void beforeStop(Runnable action) {
            stops.add(action);
        }
    }

    @Test
    void methodsRunOnlyWhileTheEjbsDoAndAnEmitterAlways() throws Exception {
        try (ApplicationRig rig = new ApplicationRig().startNode()) {
            ChannelMethods methods = new ChannelMethods();
            methods.addBean(Object.class);
            methods.addIncoming("in", Object.class.getMethod("equals", Object.class));
            methods.addOutgoing("generated", Object.class.getMethod("hashCode"));
            Channels channels =
                    new Channels(
                            rig.bean(MpregClient.class),
                            name -> Set.of(int.class),
                            methods,
                            new Receivers());
            Upstream emitter = new Upstream(channels.outgoing(ChannelConfig.of("out", "topic=a")));
            Upstream generator =
                    new Upstream(channels.outgoing(ChannelConfig.of("generated", "topic=a")));
            Downstream method =
                    Downstream.of(channels.incoming(ChannelConfig.of("in", "topic=a")), 9);
            Downstream injected =
                    Downstream.of(channels.incoming(ChannelConfig.of("other", "topic=a")), 1);
            Ejbs ejbs = new Ejbs();
            channels.follow(ejbs, Duration.ofSeconds(10));
            channels.start(rig.bean(ApplicationRuntime.class));

            emitter.send(1).get();
            assertThat(injected.acknowledge(1)).containsExactly(1);
            assertThat(method.arrived).isEmpty();
            assertThat(generator.demand.availablePermits()).isZero();

            ejbs.started.complete(null);
            generator.send(2).get();
            assertThat(method.acknowledge(2)).containsExactly(1, 2);

            ejbs.stops.forEach(Runnable::run);
            method.ended.get();
            emitter.send(3).get();
            assertThat(method.arrived).isEmpty();
        }
    }
}
