package io.mpreg.wire.rpc;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.spi.Literal;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.Decision.Kind;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.json.RawPaths;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A valid {@link Decision} whose values are payloads. */
public record EncodedDecision(
        Kind kind,
        String step,
        boolean compensation,
        Payload payload,
        Optional<List<Payload>> args,
        Map<String, Payload> setArgs) {

    /** The places of its values. */
    public static final RawPaths VALUES = RawPaths.of("payload", "args.*", "setArgs.*");

    public static final Form<EncodedDecision> FORM =
            Form.builder(EncodedDecision.class)
                    .rename("kind", "decision")
                    .preset("step", "")
                    .omitPreset("step", "compensation", "payload", "setArgs")
                    .build();

    public EncodedDecision {
        boolean edits = args.isPresent() || !setArgs.isEmpty();
        check(kind != Kind.TRY_NOW || step.isEmpty(), "step", "TRY_NOW concerns all steps");
        check(
                kind == Kind.TRY_NOW || kind == Kind.SKIP || !step.isEmpty(),
                "step",
                "it is missing");
        check(step.length() <= Fields.MAX_ID_LENGTH, "step", "it is too long for a name");
        check(
                !compensation || (kind != Kind.TRY_NOW && kind != Kind.SKIP),
                "compensation",
                "only a verdict or an edit takes it");
        check(
                kind == Kind.DONE || payload.equals(Payload.NULL),
                "payload",
                "only DONE has a value");
        check(edits || kind != Kind.EDIT, "args", "an edit needs args or setArgs");
        check(
                !edits || kind == Kind.EDIT,
                args.isPresent() ? "args" : "setArgs",
                "only EDIT takes it");
    }

    private static void check(boolean valid, String field, String reason) {
        if (!valid) {
            throw MpregRequestException.field(field, reason);
        }
    }

    public static EncodedDecision of(Decision decision, ValueCodec codec) {
        Map<String, Payload> single = new LinkedHashMap<>();
        decision.setArgs()
                .forEach((key, value) -> single.put(key, new Literal(value).encode(codec)));
        return new EncodedDecision(
                decision.kind(),
                decision.step(),
                decision.compensation(),
                new Literal(decision.value()).encode(codec),
                decision.args()
                        .map(
                                all ->
                                        all.stream()
                                                .map(one -> new Literal(one).encode(codec))
                                                .toList()),
                single);
    }

    /** Returns its value and its arguments. */
    public Stream<Payload> values() {
        return Stream.of(List.of(payload), args.orElse(List.of()), List.copyOf(setArgs.values()))
                .flatMap(List::stream);
    }

    /** Names its call for people. */
    public String subject() {
        return (compensation ? "the compensation of step '" : "step '") + step + "'";
    }

    public boolean isVerdict() {
        return kind == Kind.DONE || kind == Kind.NOT_DONE;
    }
}
