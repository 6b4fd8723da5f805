package io.mpreg.reactive;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The methods at the ends of an application's channels.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ChannelMethods {

    /** The longest chain of processors that is followed; a longer one is a circle. */
    private static final int MAX_CHAIN = 64;

    private final Map<String, Method> consumers = new ConcurrentHashMap<>();
    private final Map<String, Method> producers = new ConcurrentHashMap<>();
    private final Map<Method, String> inputs = new ConcurrentHashMap<>();

    private final Set<Class<?>> beanClasses = ConcurrentHashMap.newKeySet();

    void addBean(Class<?> beanClass) {
        beanClasses.add(beanClass);
    }

    Set<Class<?>> beanClasses() {
        return beanClasses;
    }

    void addIncoming(String channel, Method method) {
        consumers.put(channel, method);
        inputs.put(method, channel);
    }

    void addOutgoing(String channel, Method method) {
        producers.put(channel, method);
    }

    @Nullable Method consumer(String channel) {
        return consumers.get(channel);
    }

    String describeIncoming(String channel) {
        return describe(consumers.get(channel), "from", channel);
    }

    String describeOutgoing(String channel) {
        return describe(producers.get(channel), "to", channel);
    }

    /* An emitter or an injected stream has no method. */
    private static String describe(@Nullable Method method, String direction, String channel) {
        return (method == null
                        ? "the stream"
                        : method.getDeclaringClass().getName() + "." + method.getName())
                + " "
                + direction
                + " channel "
                + channel;
    }

    /**
     * Returns whether the messages of a channel stem from a stream that a method has returned.
     * Unlike a generator method, an emitter or a connector, such a stream may not wait for demand.
     */
    boolean startsAtStream(String channel) {
        Method method = origin(channel);
        return method != null
                && method.getParameterCount() == 0
                && PayloadTypes.isStream(method.getReturnType());
    }

    /** Returns whether a demand of the channel calls a generator method. */
    boolean startsAtGenerator(String channel) {
        return origin(channel) != null && !startsAtStream(channel);
    }

    private @Nullable Method origin(String channel) {
        Method method = producers.get(channel);
        for (int i = 0; i < MAX_CHAIN && method != null && inputs.containsKey(method); i++) {
            method = producers.get(inputs.get(method));
        }
        return method;
    }
}
