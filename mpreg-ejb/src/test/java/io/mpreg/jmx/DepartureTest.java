package io.mpreg.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import javax.management.AttributeChangeNotification;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.NotificationBroadcasterSupport;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

/** A member hands over before its server cuts the connections. */
class DepartureTest {
    private final MBeanServer beans = MBeanServerFactory.newMBeanServer();
    private final VirtualTime time = new VirtualTime();
    private final List<String> steps = new ArrayList<>();

    public interface StateMBean {}

    public static final class State extends NotificationBroadcasterSupport implements StateMBean {
        void become(String state) {
            sendNotification(
                    new AttributeChangeNotification(
                            this, 0, 0, "", "RunningState", "String", "", state));
        }
    }

    private Departure departure(Executor workers) {
        return new Departure(
                beans,
                new Platform(time, time, workers, Thread::new),
                () -> steps.add("leave"),
                () -> steps.add("stay"));
    }

    @Test
    void wildFlysStatesBeginAndUndoIt() throws Exception {
        State state = new State();
        beans.registerMBean(state, new ObjectName(Departure.WILDFLY_STATE));
        Departure departure = departure(Runnable::run);
        List.of("normal", "suspending", "suspended", "normal", "stopping", "suspending")
                .forEach(state::become);
        departure.close();
        state.become("normal");
        assertThat(steps).containsExactly("leave", "stay", "leave");
    }

    @Test
    void aStopThatTheServerHasNotAnnouncedHandsOverOnceWithoutAWorker() {
        try (Departure departure = departure(task -> steps.add("worker"))) {
            departure.finish();
            departure.finish();
        }
        assertThat(steps).containsExactly("leave");
    }

    @Test
    void aPausedServerKeepsItsConnectionsUntilTheHandOverOrItsTimeEnds() {
        List<Runnable> tasks = new ArrayList<>();
        try (Departure departure = departure(tasks::add)) {
            assertThat(departure.isComplete(true)).isFalse();
            tasks.remove(0).run();
            assertThat(departure.isComplete(true)).isTrue();
            assertThat(departure.isComplete(false)).isFalse();
            assertThat(departure.isComplete(true)).isFalse();
            time.advance(Departure.LIMIT);
            assertThat(departure.isComplete(true)).isTrue();
        }
        assertThat(steps).containsExactly("leave", "stay");
    }
}
