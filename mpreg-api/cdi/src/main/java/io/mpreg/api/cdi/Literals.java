package io.mpreg.api.cdi;

import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.cache.Region;
import io.mpreg.api.cdi.definition.AnnotationInstance;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.MpregTopic;
import io.mpreg.api.topic.OnTopic;
import java.util.Map;

/**
 * Instances of MPREG's annotations, for {@code Instance.select} and for extensions that annotate
 * other classes.
 *
 * <pre>{@code
 * CacheClient prices = instance.select(CacheClient.class, Literals.region("prices")).get();
 * }</pre>
 *
 * <p><b>Threads.</b> Stateless.
 *
 * @since 0.1
 */
public final class Literals {

    private Literals() {}

    /** Returns {@code @Region(name)}. */
    public static Region region(String name) {
        return AnnotationInstance.of(Region.class, Map.of("value", name));
    }

    /** Returns {@code @MpregTransactions(mode)}. */
    public static MpregTransactions transactions(TransactionMode mode) {
        return AnnotationInstance.of(MpregTransactions.class, Map.of("value", mode));
    }

    /** Returns {@code @MpregService(prefix)}. */
    public static MpregService service(String prefix) {
        return AnnotationInstance.of(MpregService.class, Map.of("value", prefix));
    }

    /** Returns {@code @MpregFunction(name)}. */
    public static MpregFunction function(String name) {
        return AnnotationInstance.of(MpregFunction.class, Map.of("value", name));
    }

    /** Returns {@code @MpregSubscribe(patterns)}. */
    public static MpregSubscribe subscribe(String... patterns) {
        return AnnotationInstance.of(MpregSubscribe.class, Map.of("value", patterns));
    }

    /** Returns {@code @OnTopic(pattern)}. */
    public static OnTopic onTopic(String pattern) {
        return AnnotationInstance.of(OnTopic.class, Map.of("value", pattern));
    }

    /** Returns {@code @MpregConsumer(queue = queue, group = group, concurrency = concurrency)}. */
    public static MpregConsumer consumer(String queue, String group, int concurrency) {
        return AnnotationInstance.of(
                MpregConsumer.class,
                Map.of("queue", queue, "group", group, "concurrency", concurrency));
    }

    /** Returns {@code @MpregCached(region = region, key = key)}. */
    public static MpregCached cached(String region, String key) {
        return AnnotationInstance.of(MpregCached.class, Map.of("region", region, "key", key));
    }

    /** Returns {@code @MpregInvalidate(region = region, key = keys)}. */
    public static MpregInvalidate invalidate(String region, String... keys) {
        return AnnotationInstance.of(MpregInvalidate.class, Map.of("region", region, "key", keys));
    }

    /**
     * Returns {@code @MpregQueue(name)}.
     *
     * @since 0.4
     */
    public static MpregQueue queue(String name) {
        return AnnotationInstance.of(MpregQueue.class, Map.of("value", name));
    }

    /**
     * Returns {@code @MpregTopic(name)}.
     *
     * @since 0.4
     */
    public static MpregTopic topic(String name) {
        return AnnotationInstance.of(MpregTopic.class, Map.of("value", name));
    }
}
