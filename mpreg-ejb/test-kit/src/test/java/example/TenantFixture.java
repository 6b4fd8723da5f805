package example;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.carrier.Carrier;
import io.mpreg.api.carrier.MpregCarrier;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.context.control.ActivateRequestContext;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** An application whose tenant is request-scoped, and whose order number is a thread's. */
abstract class TenantFixture {

    static final Headers ACME = Headers.NONE.withCarried("tenant", "acme");

    /** The notes of the receivers, each with the tenant that it had. */
    static final List<String> SEEN = new CopyOnWriteArrayList<>();

    static final ThreadLocal<@Nullable String> ORDER = new ThreadLocal<>();

    final List<String> warnings = new CopyOnWriteArrayList<>();
    final Map<String, String> keys =
            new HashMap<>(
                    Map.of(
                            "mpreg.client.compatibility",
                            "0.6",
                            "mpreg.client.outbox",
                            "jdbc/shop"));

    TestCluster cluster;

    private final Logger logger = Logger.getLogger("io.mpreg");
    private final Handler handler =
            new StreamHandler() {
                @Override
                public synchronized void publish(LogRecord line) {
                    if (line.getLevel().equals(Level.WARNING)) {
                        warnings.add(new SimpleFormatter().formatMessage(line));
                    }
                }
            };

    @RequestScoped
    static class Tenant {
        private Optional<String> id = Optional.empty();

        Optional<String> id() {
            return id;
        }

        void set(Optional<String> value) {
            id = value;
        }

        void note(String what) {
            String order = ORDER.get();
            SEEN.add(what + " as " + id.orElse("nobody") + (order == null ? "" : " for " + order));
        }
    }

    abstract static class OfTenant implements Carrier {
        @Inject Tenant tenant;

        @Override
        public Optional<String> capture() {
            return tenant.id();
        }

        @Override
        public void restore(Optional<String> value) {
            tenant.set(value);
        }
    }

    @ApplicationScoped
    @MpregCarrier(value = "tenant", required = true)
    static class RequiredTenant extends OfTenant {}

    @ApplicationScoped
    @MpregCarrier("tenant")
    static class OptionalTenant extends OfTenant {}

    @ApplicationScoped
    @MpregCarrier("order")
    static class OrderNumber implements Carrier {
        @Override
        public Optional<String> capture() {
            return Optional.ofNullable(ORDER.get());
        }

        @Override
        public void restore(Optional<String> value) {
            ORDER.set(value.orElse(null));
        }
    }

    /** The place of a web request. */
    @ApplicationScoped
    static class Desk {
        @Inject MpregClient mpreg;
        @Inject Tenant tenant;

        @ActivateRequestContext
        void as(@Nullable String id, Consumer<MpregClient> request) {
            tenant.set(Optional.ofNullable(id));
            request.accept(mpreg);
        }

        MpregClient withoutRequest() {
            return mpreg;
        }
    }

    @BeforeEach
    void listen() {
        SEEN.clear();
        logger.addHandler(handler);
    }

    @AfterEach
    void stop() {
        ORDER.remove();
        logger.removeHandler(handler);
        if (cluster != null) {
            cluster.takeFailures();
            cluster.close();
        }
    }

    void start(int nodes, Class<?>... beans) {
        cluster = TestCluster.start(nodes, keys, withDesk(beans));
    }

    static Class<?>[] withDesk(Class<?>... beans) {
        return Stream.concat(Stream.of(Tenant.class, Desk.class), Stream.of(beans))
                .toArray(Class<?>[]::new);
    }

    Desk desk() {
        return cluster.running().getFirst().bean(Desk.class);
    }

    /** Makes a request of a tenant, and lets its work end. */
    void as(@Nullable String tenant, Consumer<MpregClient> request) {
        desk().as(tenant, request);
        pass(2);
    }

    void pass(int seconds) {
        cluster.advance(Duration.ofSeconds(seconds));
    }

    /** Returns a client without carriers. */
    MpregClient outsider() {
        return cluster.running().getFirst().client();
    }
}
