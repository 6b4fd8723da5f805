package io.mpreg.engine.pubsub.cluster;

import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.publish.GuaranteedPublisher;
import io.mpreg.engine.pubsub.publish.MemoryPressure;

/** The parts of this node's exchange that serve other nodes. */
public record LocalExchange(
        ExchangeContext shared,
        Backlog backlog,
        MemoryPressure pressure,
        GuaranteedPublisher guaranteed) {}
