package io.mpreg.engine.federation.relay;

import io.mpreg.api.federation.FederationKind;
import io.mpreg.engine.federation.core.DropCause;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.federation.rule.NameFilter;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The checks of an envelope that comes in on a link: path, hops, patterns, expiry and rate.
 *
 * <p><b>Threads.</b> Confined to the link loop.
 */
final class InboundCheck {

    private static final double NANOS_PER_MINUTE = 60e9;

    /** The used part of a link's rate. */
    private record Usage(double messages, long at) {}

    private final FederationHost host;
    private final BiPredicate<String, String> linked;
    private final Map<String, Usage> usage = new HashMap<>();

    InboundCheck(FederationHost host, BiPredicate<String, String> linked) {
        this.host = host;
        this.linked = linked;
    }

    /**
     * Returns whether the route leads over announced links and through the neighbour to this
     * cluster, without a circle.
     */
    boolean isGenuine(String neighbour, List<String> route) {
        int here = route.indexOf(host.self);
        if (here < 1
                || !route.get(here - 1).equals(neighbour)
                || (route.size() > 2 && new HashSet<>(route).size() < route.size())) {
            return false;
        }
        for (int i = 1; i < here; i++) {
            if (!linked.test(route.get(i - 1), route.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the reason to stop a message whose route is genuine. */
    Optional<DropCause> obstacle(String neighbour, Envelope envelope) {
        FederationMessage message = envelope.message();
        FederationKind kind = message.operation().kind();
        if (message.passed().contains(envelope.target())) {
            return Optional.of(DropCause.LOOP);
        }
        if (message.passed().size() + envelope.route().size() - 1 > host.node.routing().maxHops()) {
            return Optional.of(DropCause.HOPS);
        }
        // The terms for a cluster hold on a detour too.
        NeighbourSettings ofSource = host.settings.links().get(envelope.source());
        if (!NameFilter.admits(host.settings.terms(neighbour), kind, message.name())
                || (ofSource != null && !NameFilter.admits(ofSource, kind, message.name()))) {
            return Optional.of(DropCause.NOT_ALLOWED);
        }
        if (message.lifeMs() > 0 && envelope.ageMs() >= message.lifeMs()) {
            return Optional.of(DropCause.EXPIRED);
        }
        return withinRate(neighbour) ? Optional.empty() : Optional.of(DropCause.RATE);
    }

    private boolean withinRate(String neighbour) {
        long rate = host.settings.terms(neighbour).ratePerMinute();
        if (rate == 0) {
            return true;
        }
        long now = host.clock.nanos();
        Usage before = usage.get(neighbour);
        if (before == null) {
            usage.values().removeIf(old -> now - old.at > NANOS_PER_MINUTE);
        }
        double used =
                1
                        + (before == null
                                ? 0
                                : Math.max(
                                        0,
                                        before.messages
                                                - (now - before.at) / NANOS_PER_MINUTE * rate));
        if (used > rate) {
            return false;
        }
        usage.put(neighbour, new Usage(used, now));
        return true;
    }
}
