package io.mpreg.engine.session.cache;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The operations on many keys of a region. */
final class BulkOperations {
    private BulkOperations() {}

    static void getAll(RegionRequest target, Fields fields, PendingReply answer) {
        if (!fields.has("keys")) {
            throw fields.invalid("keys", "it is missing");
        }
        List<String> keys = fields.texts("keys");
        fields.validate("keys", () -> keys.forEach(CacheNames::key));
        answer.ok(
                "values",
                WireValues.values(target.cache().getAll(keys)),
                "correlationId",
                target.correlation());
    }

    static void putAll(RegionRequest target, Fields fields, PendingReply answer) {
        PutOptions options = CacheOperations.options(fields);
        RawJson object =
                fields.raw("entries")
                        .filter(raw -> raw.utf8()[0] == '{')
                        .orElseThrow(
                                () ->
                                        fields.invalid(
                                                "entries",
                                                "it must be an object of keys and their values"));
        Map<String, RawJson> given = Json.fields(object);
        fields.validate("entries", () -> given.keySet().forEach(CacheNames::key));
        Fields values = new Fields(given, fields.source(), "entries.");
        Map<String, Payload> entries = new LinkedHashMap<>();
        given.keySet().forEach(key -> entries.put(key, values.payload(key)));
        target.changed(
                answer,
                "stored",
                target.cache().putAll(entries, options),
                "correlationId",
                target.correlation());
    }
}
