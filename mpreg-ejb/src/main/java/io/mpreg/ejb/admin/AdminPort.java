package io.mpreg.ejb.admin;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.config.Configuration;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.config.OperatorKeys;
import io.mpreg.engine.admin.Administration;
import io.mpreg.engine.admin.spi.RestRequest;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.time.Platform;
import io.mpreg.jmx.MetricsBean;
import io.mpreg.network.User;
import jakarta.enterprise.context.ApplicationScoped;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Answers REST requests and scrapes, and exports the metrics, while the node is running.
 * Thread-safe.
 */
@ApplicationScoped
public class AdminPort {
    private static final Logger LOG = System.getLogger(AdminPort.class.getName());

    private final List<Runnable> closings = new CopyOnWriteArrayList<>();
    private volatile @Nullable Administration administration;
    private volatile @Nullable LocalNode node;

    /** Starts answering and exporting. */
    public void open(
            LocalNode node,
            NodeConfiguration configuration,
            Platform platform,
            Configuration source) {
        OperatorKeys keys = configuration.operator();
        node.exchange().countPatterns(keys.topics());
        Administration opened =
                new Administration(
                        node,
                        configuration.node(),
                        platform,
                        keys.effective(key -> source.origin(key).orElse("environment")));
        closings.add(opened::close);
        closings.add(MetricsBean.register(node.metrics(), node.info().node())::unregister);
        try {
            ServerMetrics.find(node.metrics(), keys.serverNames())
                    .ifPresent(
                            exporter -> {
                                closings.add(exporter::close);
                                exporter.update();
                                opened.onSample(exporter::update);
                            });
        } catch (LinkageError e) {
            LOG.log(Level.DEBUG, "the server has no MicroProfile Metrics: {0}", e.toString());
        } catch (RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "MicroProfile Metrics has refused the metrics; /mpreg/metrics has them",
                    e);
        }
        administration = opened;
        this.node = node;
    }

    /** Stops answering and exporting. */
    public void shut() {
        node = null;
        administration = null;
        closings.forEach(Runnable::run);
        closings.clear();
    }

    /** Answers a request below {@code /api/v1}. */
    public RestResponse answer(User user, String address, RestRequest request) {
        Administration open = administration;
        return open == null ? unavailable() : open.answer(caller(user, address), request);
    }

    /** Answers a scrape of Prometheus. */
    public RestResponse scrape(User user, String address) {
        Administration open = administration;
        return open == null ? unavailable() : open.scrape(caller(user, address));
    }

    /** Returns the reason why the node cannot serve clients now, in words that anyone may read. */
    public Optional<String> whyNotServing() {
        LocalNode open = node;
        return open == null ? Optional.of("it is starting or stopping") : open.whyNotServing();
    }

    private static Caller caller(User user, String address) {
        return new Caller("http " + address, user.name(), user.roles(), Caller.Origin.REMOTE);
    }

    private static RestResponse unavailable() {
        return RestResponse.problem(
                MpregException.of(
                        ErrorCode.UNAVAILABLE, "the node is starting or stopping; try again"));
    }
}
