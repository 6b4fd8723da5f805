package io.mpreg.reactive;

import io.mpreg.api.Guarantee;
import io.mpreg.api.spi.NodeConventions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/**
 * The checked attributes of an outgoing channel.
 *
 * @param description the channel's direction and name, for messages
 * @param name the name of the queue or the topic
 * @param guarantee the guarantee of messages that have none of their own
 * @param maxInFlight the most messages that the channel has taken and not settled
 * @param maxWait the time after which a refused message is rejected; empty to repeat it for ever
 */
record OutgoingSettings(
        String description,
        boolean isTopic,
        String name,
        Optional<Guarantee> guarantee,
        int maxInFlight,
        Optional<Duration> maxWait) {

    private static final int DEFAULT_IN_FLIGHT = 1024;
    private static final int MAX_IN_FLIGHT = 65_535;

    static OutgoingSettings read(Config config) {
        Attributes attributes = Attributes.outgoing(config);
        boolean isTopic = attributes.isTopic("keep one");
        String name = isTopic ? attributes.text("topic").orElseThrow() : attributes.queue();
        if (isTopic) {
            attributes.check("topic", name, NodeConventions::checkTopic);
        }
        Optional<String> limit =
                attributes.text("max-wait").filter(text -> !text.equalsIgnoreCase("unlimited"));
        Optional<Duration> maxWait = limit.flatMap(NodeConventions::duration);
        if (maxWait.isEmpty() && limit.isPresent()) {
            attributes.wrong(
                    "max-wait", "use a time above zero with its unit, such as 30s, or unlimited");
        }
        OutgoingSettings settings =
                new OutgoingSettings(
                        attributes.description(),
                        isTopic,
                        name,
                        attributes.choice(
                                "guarantee",
                                List.of(
                                        Guarantee.FIRE_AND_FORGET,
                                        Guarantee.AT_LEAST_ONCE,
                                        Guarantee.EXACTLY_ONCE,
                                        Guarantee.BROADCAST)),
                        attributes.number(
                                "max-inflight-messages", DEFAULT_IN_FLIGHT, MAX_IN_FLIGHT),
                        maxWait);
        attributes.finish();
        return settings;
    }
}
