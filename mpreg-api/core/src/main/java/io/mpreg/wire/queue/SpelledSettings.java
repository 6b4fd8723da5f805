package io.mpreg.wire.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Millis;
import io.mpreg.wire.SizeText;
import io.mpreg.wire.name.SettingName;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The settings of a queue as people write them, such as {@code backoff=5s} or {@code
 * max-retries=10}.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class SpelledSettings {

    private SpelledSettings() {}

    /**
     * Returns settings with the names and units of the protocol. Unknown names stay, for the node
     * to refuse.
     *
     * @throws MpregRequestException for a duration or size that is none, and for a setting in two
     *     spellings
     */
    public static Map<String, Object> toFields(Map<String, ?> given) {
        Map<String, Object> fields = new LinkedHashMap<>();
        given.forEach(
                (name, value) -> {
                    String field =
                            SettingName.find(name, QueueForms.SPEC.names())
                                    .filter(
                                            found ->
                                                    SettingName.isMillis(found)
                                                            || !SettingName.isMillis(name))
                                    .orElse(name);
                    if (fields.put(field, convert(name, field, value)) != null) {
                        throw MpregRequestException.field(
                                name, "it is given twice, in two spellings; keep one");
                    }
                });
        return fields;
    }

    private static Object convert(String name, String field, Object value) {
        if (field.equals("retainBytes") && value instanceof String text) {
            return SizeText.parse(text)
                    .orElseThrow(() -> isNot(name, text, "a size such as 500MB or 10GiB"));
        }
        if (!SettingName.isMillis(field)
                || (SettingName.isMillis(name) && !(value instanceof String))) {
            return value;
        }
        String text = String.valueOf(value);
        DurationText.ambiguity(text)
                .filter(any -> field.equals("retainMs"))
                .ifPresent(
                        reason -> {
                            throw MpregRequestException.field(name, reason);
                        });
        try {
            return Millis.of(DurationText.of(text));
        } catch (IllegalArgumentException e) {
            throw isNot(name, text, "a duration such as 30s or 7d");
        }
    }

    private static MpregRequestException isNot(String name, String text, String expected) {
        return MpregRequestException.field(
                name, "'" + Fields.shortened(text) + "' is not " + expected);
    }
}
