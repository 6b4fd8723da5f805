package io.mpreg.api.workflow;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.codec.WrittenField;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.EventDependency.Operator;
import io.mpreg.api.spi.Advice;
import io.mpreg.wire.json.JsonException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fields of results that one flow uses, as the application's codec writes them. */
final class ResultFields {
    /** Null for a client of the application's own making, such as a mock. */
    private final @Nullable ValueCodec codec;

    private boolean known;
    private boolean assumed;

    ResultFields(@Nullable ValueCodec codec) {
        this.codec = codec;
    }

    /**
     * Returns the field of an accessor, or refuses it.
     *
     * @param hidden whether the value is a field with an adapter
     * @return empty if the name of 0.4.0 has to do
     */
    Optional<WrittenField> find(MethodReference accessor, boolean hidden) {
        Class<?> type = accessor.receiver();
        Optional<List<WrittenField>> all =
                codec == null || hidden ? Optional.empty() : codec.fields(type);
        Optional<WrittenField> found =
                all.orElse(List.of()).stream()
                        .filter(one -> one.accessor().equals(accessor.name()))
                        .findFirst();
        if (found.isPresent()) {
            known = true;
            return found;
        }
        List<String> names = all.orElse(List.of()).stream().map(WrittenField::name).toList();
        String problem =
                all.isPresent()
                        ? "the codec does not write "
                                + accessor
                                + ", only "
                                + names
                                + "; make it a component or a property of "
                                + type.getSimpleName()
                        : "the codec cannot tell the field of "
                                + accessor
                                + "; use a class without an adapter, or override ValueCodec.fields in a codec of your own";
        if (accessor.formerField()
                .filter(name -> all.isEmpty() || names.contains(name))
                .isEmpty()) {
            throw MpregRequestException.field("field", problem);
        }
        doubt("field", problem);
        assumed = true;
        return Optional.empty();
    }

    /** Returns whether an absent field is sure to be null, and not one with another name. */
    boolean absentIsNull() {
        return known && !assumed;
    }

    /** Returns the value of a condition as a field would have it. */
    @Nullable Object operand(
            @Nullable WrittenField field, Operator operator, @Nullable Object value) {
        if (codec == null || field == null || value == null || operator == Operator.EXISTS) {
            return value;
        }
        Payload written;
        try {
            written = field.writer().apply(value);
        } catch (JsonException e) {
            throw MpregRequestException.field(
                    "when",
                    "the value cannot be written as '" + field.name() + "': " + e.getMessage());
        }
        if (isUsual(written, value, codec)) {
            return value;
        }
        if (operator != Operator.EQUALS && written.text().startsWith("\"")) {
            doubt(
                    "when",
                    "'"
                            + field.name()
                            + "' has a format of its own, so "
                            + operator
                            + " compares texts; let the step return a boolean for it");
        }
        return written;
    }

    private static boolean isUsual(Payload written, Object value, ValueCodec codec) {
        try {
            return Arrays.equals(written.bytes(), codec.encode(value).bytes());
        } catch (MpregException onlyWithItsAdapter) {
            return false;
        }
    }

    private void doubt(String field, String problem) {
        if (codec != null && codec.edition().has(EditionOption.STRICT_FLOWS)) {
            throw MpregRequestException.field(field, problem);
        }
        Advice.warn("a workflow may skip or fail a step by mistake: " + problem);
    }
}
