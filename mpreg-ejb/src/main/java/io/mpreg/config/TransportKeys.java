package io.mpreg.config;

import io.mpreg.api.monitor.EventQuery;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.gate.TicketSettings;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.session.spi.SessionSettings;
import io.mpreg.engine.system.IdempotencyMode;
import io.mpreg.engine.topic.TopicBounds;
import io.mpreg.engine.transport.BreakerSettings;
import io.mpreg.engine.transport.LinkSettings;
import io.mpreg.engine.transport.OutboxSettings;
import io.mpreg.network.SocketSettings;
import io.mpreg.network.tcp.ListenAddress;
import io.mpreg.network.tcp.TcpSettings;
import io.mpreg.wire.name.TopicGrammar;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The keys of connections and of the sessions on them. */
final class TransportKeys {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int MANY = 100_000_000;
    private static final int LARGEST_FRAME = 256 << 20;

    /** Clients batch messages into frames of this size. */
    private static final int SMALLEST_FRAME = 64 << 10;

    private static final Pattern ORIGIN =
            Pattern.compile("(?i)\\*|null|file://|[a-z][a-z\\d+.-]*://[^/*?#@]+(/.*)?");

    private final ConfigReader keys;

    TransportKeys(ConfigReader keys) {
        this.keys = keys;
    }

    GateSettings gate(SocketSettings socket, Iterable<String> names) {
        int preset = Math.min(GateSettings.defaults().maxPayload(), socket.maxFrame());
        return new GateSettings(
                keys.intSize("mpreg.transport.max-payload", preset, 1, 64 << 20),
                PermissionKeys.read(keys, names, socket.secured()),
                new TopicBounds(
                        keys.number(
                                "mpreg.topic.max-segments",
                                TopicGrammar.MAX_SEGMENTS,
                                1,
                                TopicGrammar.MAX_SEGMENTS),
                        keys.intSize(
                                "mpreg.topic.max-bytes",
                                TopicGrammar.MAX_BYTES,
                                1,
                                TopicGrammar.MAX_BYTES)));
    }

    SocketSettings socket() {
        SocketSettings preset = SocketSettings.defaults();
        return new SocketSettings(
                keys.intSize(
                        "mpreg.transport.max-frame",
                        preset.maxFrame(),
                        SMALLEST_FRAME,
                        LARGEST_FRAME),
                keys.duration("mpreg.transport.send-timeout", preset.sendTimeout(), SECOND, HOUR),
                origins(preset.origins()),
                keys.deliberateFlag("mpreg.transport.secured", preset.secured()),
                keys.flag("mpreg.transport.streams", preset.streams()),
                keys.flag("mpreg.transport.certificates", preset.certificates()),
                keys.flag("mpreg.transport.cluster-streams", preset.clusterStreams()));
    }

    private Set<String> origins(Set<String> preset) {
        String key = "mpreg.transport.origins";
        List<String> origins =
                keys.rules(
                        key,
                        List.copyOf(preset),
                        "none, *, or comma-separated origins without wildcards, such as https://shop.example",
                        text ->
                                ValueParser.words(text).stream()
                                        .map(TransportKeys::origin)
                                        .toList());
        for (String origin : origins) {
            if (origin.matches(".*://[^/]+/.+")) {
                keys.notices()
                        .add(
                                key
                                        + " has '"
                                        + origin
                                        + "', which admits no page: an origin has no path");
            }
        }
        return Set.copyOf(origins);
    }

    /* Browsers leave out the port of the scheme. */
    private static String origin(String text) {
        if (!ORIGIN.matcher(text).matches()) {
            throw new IllegalArgumentException(text);
        }
        return text.replaceFirst("(?i)^(?:(http://[^/]+):80|(https://[^/]+):443)/?$", "$1$2");
    }

    TcpSettings tcp() {
        TcpSettings preset = TcpSettings.defaults();
        Optional<ListenAddress> address =
                keys
                        .<ListenAddress>rules(
                                TcpSettings.ADDRESS,
                                List.of(),
                                "none, or one address such as 7400 (loopback only), 0.0.0.0:7400 or [::1]:7400",
                                text ->
                                        text.matches("(?i)none|off|false")
                                                ? List.of()
                                                : List.of(ListenAddress.parse(text)))
                        .stream()
                        .findFirst();
        String tls = keys.text(TcpSettings.TLS, preset.tls()).replaceFirst("(?i)^none$", "");
        String scheme = address.map(ListenAddress::scheme).orElse("");
        if (scheme.equals("tls") && tls.isEmpty()) {
            keys.problem(
                    TcpSettings.ADDRESS
                            + " begins with tls://, so "
                            + TcpSettings.TLS
                            + " must name an ssl element of Open Liberty or a server-ssl-context of WildFly");
        }
        return new TcpSettings(
                address,
                tls,
                keys.number("mpreg.transport.tcp-threads", preset.threads(), 1, 1024),
                keys.number(TcpSettings.CONNECTIONS, preset.maxClients(), 1, MANY),
                keys.number("mpreg.transport.tcp-handshakes", preset.maxHandshakes(), 1, MANY),
                keys.duration(
                        "mpreg.transport.tcp-handshake-timeout",
                        preset.handshakeTimeout(),
                        SECOND,
                        HOUR));
    }

    IdempotencyMode idempotency() {
        return keys.choice("mpreg.transport.idempotency-key", IdempotencyMode.DEDUPE);
    }

    TicketSettings tickets() {
        TicketSettings preset = TicketSettings.defaults();
        return new TicketSettings(
                keys.duration("mpreg.transport.ticket-lifetime", preset.lifetime(), SECOND, HOUR),
                keys.number("mpreg.transport.tickets", preset.maxUnused(), 1, MANY));
    }

    private LinkSettings links() {
        LinkSettings preset = LinkSettings.defaults();
        BreakerSettings breaker = preset.breaker();
        String key = "mpreg.transport.breaker-";
        double ratio = keys.positiveFraction(key + "ratio", breaker.ratio());
        BreakerSettings breaking =
                new BreakerSettings(
                        keys.number(key + "failures", breaker.failures(), 1, MANY),
                        ratio,
                        keys.number(key + "volume", breaker.volume(), 1, MANY),
                        keys.duration(key + "window", breaker.window(), SECOND, HOUR),
                        keys.duration(key + "delay", breaker.delay(), SECOND, HOUR),
                        keys.number(key + "probes", breaker.probes(), 1, MANY),
                        keys.number(key + "successes", breaker.successes(), 1, MANY));
        return new LinkSettings(
                keys.flag("mpreg.transport.breaker", true) ? breaking : breaking.manual(),
                keys.number("mpreg.transport.remembered", preset.remembered(), 1, MANY),
                keys.duration("mpreg.transport.expiry", preset.expiry(), SECOND, HOUR),
                keys.duration("mpreg.transport.sweep", preset.sweep(), SECOND, HOUR),
                keys.number(
                        "mpreg.transport.request-history",
                        preset.history(),
                        0,
                        EventQuery.MAX_LIMIT),
                keys.flag("mpreg.transport.health", preset.health()));
    }

    /**
     * Reads the session settings, which share their frame, payload and pattern limits with the
     * arguments.
     */
    SessionSettings session(GateSettings gate, SocketSettings socket, PubSubSettings pubSub) {
        SessionSettings preset = SessionSettings.defaults();
        OutboxSettings outbox = preset.outbox();
        Duration beat =
                keys.duration("mpreg.transport.heartbeat", preset.heartbeat(), SECOND, HOUR);
        int misses = keys.number("mpreg.transport.missed-beats", preset.missedBeats(), 1, 1000);
        int requests = keys.number("mpreg.transport.open-requests", preset.openRequests(), 1, MANY);
        int registrations =
                keys.number("mpreg.transport.registrations", preset.registrations(), 1, MANY);
        int malformed =
                keys.number("mpreg.transport.malformed-frames", preset.malformedFrames(), 1, MANY);
        int window = keys.intSize("mpreg.transport.window", preset.windowBytes(), 1, LARGEST_FRAME);
        OutboxSettings bounds =
                new OutboxSettings(
                        keys.number(
                                "mpreg.transport.outbox-messages", outbox.maxMessages(), 1, MANY),
                        keys.size("mpreg.transport.outbox-bytes", outbox.maxBytes(), 1, 1L << 40),
                        keys.intSize(
                                "mpreg.transport.batch", outbox.batchBytes(), 1, LARGEST_FRAME));
        LinkSettings links = links();
        if (socket.maxFrame() < gate.maxPayload()) {
            keys.problem(
                    "mpreg.transport.max-frame = '"
                            + socket.maxFrame()
                            + "' is not valid, it takes at least mpreg.transport.max-payload, "
                            + gate.maxPayload());
            return preset;
        }
        return new SessionSettings(
                gate.maxPayload(),
                socket.maxFrame(),
                pubSub.maxPatterns(),
                beat,
                misses,
                requests,
                registrations,
                malformed,
                window,
                bounds,
                links);
    }
}
