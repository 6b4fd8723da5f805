package io.mpreg.engine.federation.carrier;

import io.mpreg.api.Headers;
import io.mpreg.api.codec.Codecs;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.gate.RoleNames;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The identity of arrivals: the user {@code cluster:<source>} with the role of a client. Users and
 * roles of another cluster mean nothing here.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 *
 * @param <T> the client of a system, of which it keeps one for each source
 */
final class ForeignIdentity<T> {

    /** The header with the clusters that a message has passed, separated by commas. */
    static final String PATH = "mpreg.federation.path";

    /** The header with the sender's name, as its own cluster states it. */
    static final String SENDER = "mpreg.federation.principal";

    private static final String APPLICATION = "federation";
    private static final String USER_PREFIX = "cluster:";
    private static final int MAX_CLIENTS = 1_000;

    private final FederationHost host;
    private final Function<ClientContext, T> factory;
    private final Map<String, T> clients = new ConcurrentHashMap<>();

    ForeignIdentity(FederationHost host, Function<ClientContext, T> factory) {
        this.host = host;
        this.factory = factory;
    }

    T of(String source) {
        if (clients.size() > MAX_CLIENTS) {
            clients.clear();
        }
        return clients.computeIfAbsent(
                source,
                absent ->
                        factory.apply(
                                new ClientContext(
                                        new Caller(
                                                APPLICATION,
                                                USER_PREFIX + source,
                                                Set.of(RoleNames.CLIENT),
                                                Caller.Origin.REMOTE),
                                        Codecs.plain(),
                                        host.node.gate(),
                                        Runnable::run)));
    }

    static boolean isForeign(Caller caller) {
        return caller.principal().startsWith(USER_PREFIX)
                && caller.application().equals(APPLICATION);
    }

    /** Returns the source of an arrival by its headers. */
    static Optional<String> source(Headers headers) {
        return headers.principal()
                .filter(user -> user.startsWith(USER_PREFIX))
                .map(user -> user.substring(USER_PREFIX.length()));
    }

    /** Returns the headers with which a message leaves. */
    static Headers outbound(Headers headers) {
        return headers.without(UnifiedMessage.TARGET_CLUSTER).without(Headers.ROLES);
    }

    /** Returns the headers with which a message arrives. */
    static Headers inbound(Envelope envelope) {
        Headers sent = envelope.message().headers();
        Map<String, String> all = new HashMap<>(sent.values());
        all.keySet()
                .removeIf(
                        name ->
                                PrincipalHeader.isReserved(name)
                                        || name.equals(SENDER)
                                        || name.equals(UnifiedMessage.TARGET_CLUSTER));
        sent.principal().ifPresent(user -> all.put(SENDER, user));
        all.put(Headers.PRINCIPAL, USER_PREFIX + envelope.source());
        all.put(Headers.ROLES, RoleNames.CLIENT);
        all.put(PATH, String.join(",", envelope.path()));
        return new Headers(all);
    }
}
