package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.node.CarriedDeclaration;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Fields;
import io.mpreg.wire.transaction.DeferredFormat;
import java.util.List;
import java.util.Map;

/**
 * The column {@code BODY}: the stored form of an operation, with one more field if it carries
 * declarations. Releases before 0.6 ignore that field.
 */
record RowBody(DeferredOperation operation, List<CarriedDeclaration> declarations) {
    private static final String DECLARES = "declares";

    byte[] toBytes() {
        Map<String, Object> fields = operation.fields();
        if (!declarations.isEmpty()) {
            fields.put(DECLARES, declarations.stream().map(CarriedDeclaration::fields).toList());
        }
        return DeferredFormat.write(fields, operation.payload());
    }

    /** Reads a body, or throws if it is damaged or from a later release. */
    static RowBody fromBytes(byte[] bytes) {
        return DeferredFormat.read(
                bytes,
                (fields, payload) ->
                        new RowBody(DeferredOperation.of(fields, payload), declarations(fields)));
    }

    private static List<CarriedDeclaration> declarations(Map<?, ?> fields) {
        return fields.containsKey(DECLARES)
                ? new Fields(fields, Fields.Source.CLIENT)
                        .objects(DECLARES).stream().map(CarriedDeclaration::of).toList()
                : List.of();
    }
}
