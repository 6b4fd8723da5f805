package io.mpreg.engine.session.spi;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.route.Explanation;
import io.mpreg.engine.pubsub.Burst;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The node as one session uses it: an in-VM client, and what only the protocol asks for. Its values
 * are payloads: it converts by a {@link io.mpreg.engine.session.PayloadCodec}, its listeners and
 * functions run on the node's workers.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface SessionClient extends MpregClient {

    /** Publications of this session that come in one go. */
    Burst burst();

    /** A cache region, for a request that belongs together with others. */
    CacheClient cache(String region, Optional<String> correlation);

    /** The names of the cache regions that there are. */
    Set<String> regions();

    /** The receivers of a message of one kind; those of any publication if none is given. */
    default Explanation explain(String topic, Optional<MessageKind> kind) {
        return explain(topic, kind, Router.assumed(kind));
    }

    /** The same for a publication with a guarantee. */
    Explanation explain(String topic, Optional<MessageKind> kind, Guarantee guarantee);

    /** The counts of the router, JSON values by name. */
    Map<String, ?> routeStatistics();
}
