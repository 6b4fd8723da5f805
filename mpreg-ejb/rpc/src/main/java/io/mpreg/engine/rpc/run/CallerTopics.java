package io.mpreg.engine.rpc.run;

import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.PrincipalHeader;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The port through which progress events become publications of their callers. A refused event is
 * counted, and never fails its request.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CallerTopics {

    private final LongAdder refused = new LongAdder();
    private volatile @Nullable Function<Caller, TopicClient> clients;

    /** Connects the port to pub/sub, before there are requests. */
    public void connect(Function<Caller, TopicClient> factory) {
        clients = factory;
    }

    /** Returns the number of events that pub/sub has refused. */
    public long refused() {
        return refused.sum();
    }

    Consumer<Publication> publisher(Caller caller) {
        TopicClient topics = Objects.requireNonNull(clients).apply(caller);
        PrincipalHeader sender = new PrincipalHeader(caller);
        return event ->
                topics.publishAsync(sender.stamp(event))
                        .whenComplete(
                                (receipt, failure) -> {
                                    if (failure != null) {
                                        refused.increment();
                                    }
                                });
    }
}
