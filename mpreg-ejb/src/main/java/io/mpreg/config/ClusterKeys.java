package io.mpreg.config;

import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.network.fabric.FabricSettings;
import io.mpreg.network.fabric.proof.ProofSettings;
import io.mpreg.network.fabric.seed.Seed;
import io.mpreg.wire.text.ListText;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The keys of a node's membership in a cluster. */
final class ClusterKeys {
    private static final String URL_FORM = "such as ws://HOST:PORT/mpreg/fabric or HOST:PORT";
    private static final String DATA_SOURCE =
            "the JNDI name of a data source of the server, such as jdbc/shop; for no witness, leave the key out";
    private static final Pattern URL = Pattern.compile("(?i)\\W?(jdbc:|(?!java:)\\w+://)");
    private static final Duration SHORTEST = Duration.ofMillis(10);
    private static final Duration HOUR = Duration.ofHours(1);

    private final ConfigReader keys;

    ClusterKeys(ConfigReader keys) {
        this.keys = keys;
    }

    ClusterSettings cluster() {
        ClusterSettings preset = ClusterSettings.defaults();
        return new ClusterSettings(
                keys.duration(
                        "mpreg.cluster.gossip-interval", preset.gossipInterval(), SHORTEST, HOUR),
                keys.number("mpreg.cluster.gossip-fan-out", preset.gossipFanOut(), 1, 1_000),
                keys.duration(
                        "mpreg.cluster.anti-entropy-interval",
                        preset.antiEntropyInterval(),
                        SHORTEST,
                        HOUR),
                keys.size("mpreg.cluster.lane-bytes", preset.laneBytes(), 1 << 16, 1 << 30),
                keys.number("mpreg.cluster.max-interests", preset.maxInterests(), 1, 10_000_000),
                keys.choice("mpreg.cluster.without-majority", preset.withoutMajority()));
    }

    FabricSettings fabric() {
        return new FabricSettings(
                keys.optional(
                        "mpreg.cluster.url",
                        "one URL at which the other nodes reach this one, " + URL_FORM,
                        ClusterKeys::advertised),
                keys.rules(
                        "mpreg.cluster.seeds",
                        List.of(),
                        "comma-separated URLs, " + URL_FORM,
                        text ->
                                ValueParser.words(text).stream()
                                        .map(Seed::parse)
                                        .distinct()
                                        .toList()),
                keys.optional("mpreg.cluster.dns", "one URL, " + URL_FORM, Seed::parse),
                keys.optional("mpreg.cluster.data-source", "a JNDI name", text -> text),
                witness(),
                keys.duration(
                        "mpreg.cluster.failure-timeout",
                        FabricSettings.defaults().failureTimeout(),
                        Duration.ofSeconds(2),
                        Duration.ofMinutes(2)),
                new ProofSettings(
                        keys.rules(
                                ProofSettings.SECRET_FILE,
                                List.of(),
                                "comma-separated files",
                                text -> ValueParser.entries(text).stream().map(Path::of).toList()),
                        keys.file(ProofSettings.KEY_STORE),
                        keys.file(ProofSettings.TRUST_STORE),
                        keys.file(ProofSettings.PASSWORD_FILE),
                        Set.copyOf(
                                keys.rules(
                                        ProofSettings.MEMBER_NAMES,
                                        List.of(),
                                        "comma-separated common names",
                                        ValueParser::entries))),
                keys.duration(
                        "mpreg.cluster.redial-delay",
                        FabricSettings.defaults().redialDelay(),
                        Duration.ZERO,
                        Duration.ofMinutes(5)));
    }

    private Optional<String> witness() {
        Optional<String> name =
                keys.optional(FabricSettings.WITNESS, DATA_SOURCE, ClusterKeys::jndiName);
        // The message leaves out the value, because a JDBC URL may hold a password.
        if (name.filter(text -> URL.matcher(text).lookingAt()).isPresent()) {
            keys.problem(FabricSettings.WITNESS + " is a URL, but it takes " + DATA_SOURCE);
        }
        return name;
    }

    private static String jndiName(String text) {
        if (URL.matcher(text).lookingAt()) {
            return text;
        }
        if (ValueParser.asFlag(text).isPresent() || text.equalsIgnoreCase("none")) {
            throw new IllegalArgumentException(text);
        }
        return ListText.single(text);
    }

    /* A server listens on the wildcard address, but nobody can dial it. */
    private static URI advertised(String text) {
        URI url = Seed.parse(text);
        if ("0.0.0.0".equals(url.getHost()) || "[::]".equals(url.getHost())) {
            throw new IllegalArgumentException(text);
        }
        return url;
    }
}
