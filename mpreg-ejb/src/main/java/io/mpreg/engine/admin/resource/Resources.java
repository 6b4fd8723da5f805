package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.inquiry.Handlers;
import io.mpreg.engine.admin.inquiry.MetricHistory;
import io.mpreg.engine.admin.spi.EffectiveSetting;
import io.mpreg.engine.time.Platform;
import java.nio.file.Path;
import java.util.List;

/** All resources of the REST API. */
public final class Resources {
    private Resources() {}

    /** Adds a handler for each operation of the OpenAPI document. */
    public static void register(
            Handlers handlers,
            MetricHistory history,
            Platform platform,
            Path data,
            List<EffectiveSetting> configuration) {
        new NodeResource(handlers, history, platform.clock(), data, configuration).register();
        new QueueResource(handlers, history).register();
        new ConsumerResource(handlers).register();
        new TaskResource(handlers, platform).register();
        new CallResource(handlers, history).register();
        new RegionResource(handlers, history).register();
        new ConnectionResource(handlers).register();
        new TransactionResource(handlers).register();
        new EventResource(handlers, platform.clock()).register();
        HealthResource.register(handlers);
        MessageResource.register(handlers);
        TopicResource.register(handlers);
        ReplicaResource.register(handlers);
        ClusterResource.register(handlers);
    }
}
