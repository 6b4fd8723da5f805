package io.mpreg.api.cdi.node;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.wire.Fields;
import io.mpreg.wire.transaction.EarlyDeclaration;
import io.mpreg.wire.transaction.EarlyDeclaration.Kind;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A declaration that an outbox's row needs, and that no node had made at its send. The row stores
 * it, because its relay may belong to another version of the application.
 *
 * @param queue the creation of its queue, if that is missing; empty if it must not be created
 * @param optional whether the row only may reach it, and does not wait for it
 * @param claimed whether its application lists it among its durable receivers
 */
public record CarriedDeclaration(
        EarlyDeclaration declaration,
        Optional<EarlyDeclaration> queue,
        boolean optional,
        boolean claimed) {

    /** Returns the stored form. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", declaration.kind().name());
        fields.put("request", declaration.request().text());
        queue.ifPresent(creation -> fields.put("queue", creation.request().text()));
        if (optional) {
            fields.put("optional", true);
        }
        if (claimed) {
            fields.put("claimed", true);
        }
        return fields;
    }

    /**
     * Reads the stored form.
     *
     * @throws MpregRequestException if it is damaged or from a later release
     */
    public static CarriedDeclaration of(Fields fields) {
        Kind kind =
                fields.choice("kind", Kind.class)
                        .orElseThrow(() -> MpregRequestException.field("kind", "it is missing"));
        return new CarriedDeclaration(
                checked(kind, fields.text("request")),
                fields.optionalText("queue").map(request -> checked(Kind.QUEUE, request)),
                fields.flag("optional", false),
                fields.flag("claimed", false));
    }

    private static EarlyDeclaration checked(Kind kind, String request) {
        EarlyDeclaration declaration =
                new EarlyDeclaration(kind, Payload.json(request.getBytes(StandardCharsets.UTF_8)));
        declaration.description();
        return declaration;
    }
}
