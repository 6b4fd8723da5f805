package io.mpreg.api.cdi.method;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.wire.DurationText;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The translation of a subscriber's annotations into a spec. An option that cannot act is refused
 * by name.
 */
final class DeclaredSubscription {

    private DeclaredSubscription() {}

    static SubscriptionSpec of(MpregSubscribe subscribe, @Nullable SubscriptionOptions options) {
        SubscriptionSpec spec = SubscriptionSpec.of(subscribe.value());
        // Reflection cannot tell the default of a member from the same value written out.
        if (subscribe.onSlow() != SlowConsumerPolicy.DROP_OLDEST
                || (options != null && options.fixedOnSlow())) {
            spec = spec.onSlow(subscribe.onSlow());
        }
        if (!subscribe.keyHeader().isEmpty()) {
            spec = spec.keyHeader(subscribe.keyHeader());
        }
        if (!subscribe.group().isEmpty()) {
            spec =
                    spec.group(
                            subscribe.group(),
                            options == null ? GroupChoice.ROUND_ROBIN : options.choice());
        }
        return options == null ? spec : with(spec, options);
    }

    private static SubscriptionSpec with(SubscriptionSpec plain, SubscriptionOptions options) {
        boolean durable = !options.durable().isEmpty();
        check(
                "choice",
                plain.group().isPresent() || options.choice() == GroupChoice.ROUND_ROBIN,
                "it needs a group");
        check(
                "choice",
                plain.keyHeader().isPresent() || options.choice() != GroupChoice.STICKY,
                "STICKY needs a keyHeader");
        check(
                "durable",
                !durable || plain.group().isEmpty(),
                "a member of a group cannot have a durable name");
        check("persistent", durable || !options.persistent(), "it needs a durable name");
        Optional<Duration> backlog = DurationText.parse(options.backlog());
        check(
                "backlog",
                backlog.isPresent() || options.backlog().matches("\\s*0?\\s*"),
                "it should be a duration such as 30s or 10m");
        Map<String, String> filter = new HashMap<>();
        for (String entry : options.filter()) {
            String[] parts = entry.split("=", 2);
            check(
                    "filter",
                    parts.length == 2 && !parts[0].isBlank(),
                    "'" + entry + "' should be name=value");
            check(
                    "filter",
                    filter.put(parts[0].strip(), parts[1].strip()) == null,
                    "it names '" + parts[0] + "' twice");
        }
        SubscriptionSpec spec = plain.filter(filter).backlog(backlog.orElse(Duration.ZERO));
        return durable ? spec.durable(options.durable()).persistent(options.persistent()) : spec;
    }

    private static void check(String member, boolean valid, String reason) {
        if (!valid) {
            throw MpregRequestException.field(member, reason);
        }
    }
}
