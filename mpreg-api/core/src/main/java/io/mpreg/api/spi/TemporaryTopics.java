package io.mpreg.api.spi;

import io.mpreg.api.queue.QueueBinding;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The temporary topics of Jakarta Messaging. The name of one ends with the hash of a secret, which
 * its creator shows as a second pattern when it binds a queue. The names that clients of 0.3.0 make
 * have no hash.
 *
 * @since 0.4
 */
public final class TemporaryTopics {
    /** The start of their names. */
    public static final String PREFIX = "jms.temporary.";

    private static final String PROOF = PREFIX + "proof.";
    private static final Pattern GUARDED =
            Pattern.compile(Pattern.quote(PREFIX) + "\\w+\\.\\d+-\\p{XDigit}{32}");
    private static final int HASH_BYTES = 16;

    private TemporaryTopics() {}

    /** Returns a new secret, in the form of a pattern. */
    public static String newProof() {
        return PROOF + UUID.randomUUID();
    }

    /** Returns the end of the names that a proof opens. */
    public static String suffix(String proof) {
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256")
                            .digest(proof.getBytes(StandardCharsets.UTF_8));
            return "-" + HexFormat.of().formatHex(hash, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /** Returns a pattern of a binding that lacks its proof. */
    public static Optional<String> unproven(QueueBinding binding) {
        List<String> opened =
                binding.patterns().stream()
                        .filter(one -> one.startsWith(PROOF))
                        .map(TemporaryTopics::suffix)
                        .toList();
        return binding.patterns().stream()
                .filter(GUARDED.asMatchPredicate())
                .filter(topic -> opened.stream().noneMatch(topic::endsWith))
                .findAny();
    }

    /** Returns the binding as a node stores and shows it. */
    public static QueueBinding withoutProofs(QueueBinding given) {
        return new QueueBinding(
                given.queue(),
                given.patterns().stream().filter(one -> !one.startsWith(PROOF)).toList(),
                given.priority(),
                given.weight(),
                given.enabled(),
                given.guarantee(),
                given.all(),
                given.selector());
    }
}
