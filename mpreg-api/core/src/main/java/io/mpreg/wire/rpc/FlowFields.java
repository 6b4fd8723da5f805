package io.mpreg.wire.rpc;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.trace.CarriedValues;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields that a typed flow or the injected client adds to a request, outside the digest. In
 * memory they are headers, as the options of an edition are.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class FlowFields {
    private static final String NULLS = "absentIsNull";
    private static final String DIGEST = "stepsDigest";
    private static final String NULLS_HEADER = "mpreg.flow.absent-is-null";
    private static final String DIGEST_HEADER = "mpreg.flow.steps-digest";
    private static final String DISTINCT = "distinctBy";
    private static final String DISTINCT_HEADER = "mpreg.flow.distinct-by";
    private static final List<String> HEADERS =
            List.of(NULLS_HEADER, DIGEST_HEADER, DISTINCT_HEADER);

    private FlowFields() {}

    /** Returns whether a field that a result lacks is null, and no error. */
    public static boolean absentIsNull(Headers headers) {
        return "true".equals(headers.values().get(NULLS_HEADER));
    }

    public static Headers withAbsentIsNull(Headers headers) {
        return headers.with(NULLS_HEADER, "true");
    }

    /** Returns the digest that tells a repetition, unless it is that of the steps as they are. */
    public static Optional<String> digest(Headers headers) {
        return headers.get(DIGEST_HEADER).map(FlowFields::checked);
    }

    public static Headers withDigest(Headers headers, String digest) {
        return headers.with(DIGEST_HEADER, checked(digest));
    }

    /** Names the carried values in which a repetition must equal the first start. */
    public static Headers withDistinctBy(Headers headers, List<String> names) {
        names.forEach(name -> CarriedValues.checkName(DISTINCT, name));
        return names.isEmpty() ? headers : headers.with(DISTINCT_HEADER, String.join(",", names));
    }

    private static List<String> distinctBy(Headers headers) {
        return headers.get(DISTINCT_HEADER)
                .map(all -> List.of(all.split(",", -1)))
                .orElse(List.of());
    }

    /** Returns the digest of a request's steps together with those values. */
    public static String withValues(String digest, Headers headers) {
        List<String> names = distinctBy(headers);
        if (names.isEmpty()) {
            return digest;
        }
        Map<String, String> values = new HashMap<>(headers.carried());
        values.keySet().retainAll(names);
        return Sha256.hex((digest + CarriedValues.text(values)).getBytes(StandardCharsets.UTF_8));
    }

    private static String checked(String digest) {
        if (!digest.matches("[0-9a-f]{64}")) {
            throw MpregRequestException.field(
                    DIGEST, "it must have 64 hexadecimal digits in lower case");
        }
        return digest;
    }

    /** Returns the headers that replace others, with the fields of those that they do not set. */
    public static Headers kept(Headers replaced, Headers next) {
        Headers all = next;
        for (int i = 0; i < HEADERS.size(); i++) {
            String value = replaced.values().get(HEADERS.get(i));
            if (value != null && next.get(HEADERS.get(i)).isEmpty()) {
                all = all.with(HEADERS.get(i), value);
            }
        }
        return all;
    }

    static Headers removedFrom(Headers headers) {
        return headers.without(NULLS_HEADER).without(DIGEST_HEADER).without(DISTINCT_HEADER);
    }

    /** Returns the headers of a request, with these fields. */
    static Headers read(Fields request) {
        Headers given = withDistinctBy(request.headers(), request.texts(DISTINCT));
        Headers headers = request.flag(NULLS) ? withAbsentIsNull(given) : given;
        return request.optionalText(DIGEST)
                .map(digest -> withDigest(headers, digest))
                .orElse(headers);
    }

    static void write(Headers headers, Map<String, @Nullable Object> object) {
        if (absentIsNull(headers)) {
            object.put(NULLS, true);
        }
        digest(headers).ifPresent(digest -> object.put(DIGEST, digest));
        List<String> names = distinctBy(headers);
        if (!names.isEmpty()) {
            object.put(DISTINCT, names);
        }
    }
}
