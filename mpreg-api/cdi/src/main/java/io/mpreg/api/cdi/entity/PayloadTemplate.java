package io.mpreg.api.cdi.entity;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.wire.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A payload as it was at its send, with gaps for the ids that its entities get later.
 *
 * <p>Encoding the value again after the flush would also send its later changes, and an early flush
 * would store entities that are not complete yet. So the value is encoded at the send with a
 * recognisable number in each id, which works with any codec that writes text. A second encoding,
 * with shorter numbers, proves that nothing else depends on the ids.
 *
 * <p><b>Threads.</b> Used by the thread of the entities.
 */
public final class PayloadTemplate {
    /* A placeholder is a prefix and five digits of index, and fits into an int. */
    private static final int INDEXES = EntitySearch.MAX_OBJECTS;
    private static final int FIRST_PREFIX = 17_391;
    private static final int LAST_PREFIX = 21_473;
    private static final int PROOF_PREFIX = 8_642;

    private final List<GeneratedId> ids;
    private final String contentType;
    private final String text;
    private final Pattern gap;
    private final List<GeneratedId> used;

    private PayloadTemplate(List<GeneratedId> ids, Payload marked, int prefix) {
        this.ids = ids;
        this.contentType = marked.contentType();
        this.text = textOf(marked);
        this.gap =
                Pattern.compile(
                        "(\"?)(?:" + GeneratedId.UUID_START + "00)?" + prefix + "(\\d{5})\\1");
        this.used =
                gap.matcher(text)
                        .results()
                        .map(PayloadTemplate::index)
                        .distinct()
                        .filter(index -> index < ids.size())
                        .map(ids::get)
                        .toList();
    }

    /**
     * Returns the template of a payload; empty if the ids cannot be put in later.
     *
     * @param plain the payload without the ids
     * @param encode encodes the same value again
     */
    public static Optional<PayloadTemplate> of(
            List<GeneratedId> ids, Payload plain, Supplier<Payload> encode) {
        String taken = textOf(plain);
        int prefix =
                IntStream.range(FIRST_PREFIX, LAST_PREFIX)
                        .filter(one -> !taken.contains(String.valueOf(one)))
                        .findFirst()
                        .orElse(LAST_PREFIX);
        Optional<Payload> proof = withPlaceholders(ids, PROOF_PREFIX, encode);
        return withPlaceholders(ids, prefix, encode)
                .map(marked -> new PayloadTemplate(ids, marked, prefix))
                .filter(
                        template ->
                                proof.equals(
                                        Optional.of(
                                                template.filled(
                                                        index ->
                                                                ids.get(index)
                                                                        .placeholder(
                                                                                PROOF_PREFIX
                                                                                                * INDEXES
                                                                                        + index)))));
    }

    /** Returns whether a result would be another if the ids were assigned. */
    public static boolean dependsOn(List<GeneratedId> ids, Supplier<?> result) {
        return !withPlaceholders(ids, FIRST_PREFIX, result).equals(Optional.of(result.get()));
    }

    /** Computes something while the ids have placeholders; empty if that fails. */
    private static <T> Optional<T> withPlaceholders(
            List<GeneratedId> ids, int prefix, Supplier<T> compute) {
        List<@Nullable Object> before = new ArrayList<>();
        try {
            for (GeneratedId id : ids) {
                Object placeholder = id.placeholder(prefix * INDEXES + before.size());
                if (placeholder == null) {
                    return Optional.empty();
                }
                before.add(id.value());
                id.set(placeholder);
            }
            return Optional.of(compute.get());
        } catch (MpregException refusesThePlaceholder) {
            return Optional.empty();
        } finally {
            for (int i = 0; i < before.size(); i++) {
                ids.get(i).set(before.get(i));
            }
        }
    }

    /** Returns whether the payload has any of the ids. */
    public boolean hasGaps() {
        return !used.isEmpty();
    }

    public GeneratedId firstId() {
        return used.get(0);
    }

    /** Returns an id of the payload that is still unassigned. */
    public Optional<GeneratedId> missing() {
        return used.stream().filter(id -> !id.isAssigned()).findFirst();
    }

    public int size() {
        return text.length();
    }

    /** Returns the payload with the present ids; empty if none of them is assigned. */
    public Optional<Payload> filled() {
        return used.stream().anyMatch(GeneratedId::isAssigned)
                ? Optional.of(filled(index -> ids.get(index).value()))
                : Optional.empty();
    }

    private Payload filled(IntFunction<@Nullable Object> values) {
        String filled =
                gap.matcher(text)
                        .replaceAll(
                                found -> {
                                    if (index(found) >= ids.size()) {
                                        return "$0";
                                    }
                                    Object value = values.apply(index(found));
                                    return value == null ? "null" : "$1" + escaped(value) + "$1";
                                });
        return new Payload(contentType, filled.getBytes(ISO_8859_1));
    }

    /* A generator of the application's own may return any text. */
    private static String escaped(Object id) {
        String quoted = new String(Json.write(id.toString()), ISO_8859_1);
        return Matcher.quoteReplacement(quoted.substring(1, quoted.length() - 1));
    }

    private static int index(MatchResult gap) {
        return Integer.parseInt(gap.group(2));
    }

    /* Each byte is one character, so any payload survives the round trip. */
    private static String textOf(Payload payload) {
        return new String(payload.bytes(), ISO_8859_1);
    }
}
