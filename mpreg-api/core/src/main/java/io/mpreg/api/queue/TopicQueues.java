package io.mpreg.api.queue;

/**
 * The naming rule for the queues of topic patterns.
 *
 * <p><b>Threads.</b> Stateless.
 *
 * @since 0.1
 */
public final class TopicQueues {

    private static final String PREFIX = "topic-queue-";

    private TopicQueues() {}

    /**
     * Returns the queue name for a pattern: {@code topic-queue-} followed by the pattern. The
     * characters {@code *}, {@code #} and {@code %} are percent-escaped, because queue names cannot
     * contain wildcards.
     */
    public static String name(String pattern) {
        return PREFIX + pattern.replace("%", "%25").replace("*", "%2A").replace("#", "%23");
    }
}
