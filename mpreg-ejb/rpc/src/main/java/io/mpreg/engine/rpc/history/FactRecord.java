package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.RpcForms;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A fact in its stored format: the length of a JSON object in four bytes, that object, and the
 * bytes of the value.
 *
 * @param since the time of the request's submission, which tells it from an earlier one of its id
 * @param value the value; JSON null if the fact has none
 * @param starts the steps that start once the fact is stored
 * @param stage the stage by whose graph its calls are numbered
 */
public record FactRecord(
        String requestId, long since, Fact fact, Payload value, List<Integer> starts, int stage) {

    /** The content type of the records. A request is plain JSON, as in the released versions. */
    private static final String CONTENT_TYPE = "application/vnd.mpreg.fact.1";

    private static final Form<Fact.Tries> TRIES =
            Form.builder(Fact.Tries.class).with(CommandOutcome.Usage.class, RpcForms.USAGE).build();

    private static final Form<Fact.Outcome> OUTCOME =
            Form.builder(Fact.Outcome.class).with(Fact.Tries.class, TRIES).build();

    private record Kind<F extends Fact>(String name, Class<F> type, Form<F> form) {
        Object json(Fact fact) {
            return form.json(type.cast(fact));
        }
    }

    private static final List<Kind<?>> KINDS =
            List.of(
                    new Kind<>("outcome", Fact.Outcome.class, OUTCOME),
                    new Kind<>(
                            "pause",
                            Fact.Pause.class,
                            Form.builder(Fact.Pause.class)
                                    .preset("hold", Fact.Hold.NONE)
                                    .with(Fact.Tries.class, TRIES)
                                    .build()),
                    new Kind<>("start", Fact.Start.class, Form.of(Fact.Start.class)),
                    new Kind<>("shutdown", Fact.Shutdown.class, Form.of(Fact.Shutdown.class)),
                    new Kind<>("gap", Fact.Gap.class, Form.of(Fact.Gap.class)),
                    new Kind<>("edit", Fact.Edit.class, Form.of(Fact.Edit.class)),
                    new Kind<>("arrival", Fact.Arrival.class, Form.of(Fact.Arrival.class)),
                    new Kind<>("waitEnd", Fact.WaitEnd.class, Form.of(Fact.WaitEnd.class)),
                    new Kind<>("otherEnd", Fact.OtherEnd.class, Form.of(Fact.OtherEnd.class)),
                    new Kind<>("stop", Fact.Stop.class, Form.of(Fact.Stop.class)),
                    new Kind<>("departure", Fact.Departure.class, Form.of(Fact.Departure.class)),
                    new Kind<>("receipt", Fact.Receipt.class, Form.of(Fact.Receipt.class)),
                    new Kind<>("shift", Fact.Shift.class, Form.of(Fact.Shift.class)),
                    new Kind<>(
                            "stage",
                            Fact.Stage.class,
                            Form.builder(Fact.Stage.class)
                                    .with(Fact.Outcome.class, OUTCOME)
                                    .build()),
                    new Kind<>(
                            "end",
                            Fact.End.class,
                            Form.builder(Fact.End.class)
                                    .preset("carried", "")
                                    .omitPreset("signals", "carried")
                                    .build()));

    /** Creates a record with which no step starts. */
    public FactRecord(String requestId, long since, Fact fact, Payload value) {
        this(requestId, since, fact, value, List.of(), 1);
    }

    /** Reads the starts in the record of a fact or a request. */
    static List<Integer> startsIn(Fields object) {
        return FieldTypes.INTEGER.readAll(object, "starts");
    }

    public static boolean isFact(Payload stored) {
        return stored.contentType().equals(CONTENT_TYPE);
    }

    public Payload encode() {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put("requestId", requestId);
        object.put("since", since);
        object.put("contentType", value.contentType());
        for (Kind<?> kind : KINDS) {
            if (kind.type.isInstance(fact)) {
                object.put(kind.name, kind.json(fact));
            }
        }
        if (!starts.isEmpty()) {
            object.put("starts", starts);
        }
        if (stage > 1) {
            object.put("inStage", stage);
        }
        byte[] head = Json.write(object);
        return new Payload(
                CONTENT_TYPE,
                ByteBuffer.allocate(Integer.BYTES + head.length + value.size())
                        .putInt(head.length)
                        .put(head)
                        .put(value.bytes())
                        .array());
    }

    public static FactRecord decode(Payload stored) {
        byte[] bytes = stored.bytes();
        int end = Integer.BYTES + ByteBuffer.wrap(bytes).getInt();
        Fields object = Fields.of(Json.message(Arrays.copyOfRange(bytes, Integer.BYTES, end)));
        for (Kind<?> kind : KINDS) {
            if (object.has(kind.name)) {
                return new FactRecord(
                        object.text("requestId"),
                        object.whole("since"),
                        kind.form.read(object, kind.name),
                        new Payload(
                                object.text("contentType"),
                                Arrays.copyOfRange(bytes, end, bytes.length)),
                        startsIn(object),
                        object.integer("inStage", 1, 1));
            }
        }
        throw MpregException.of(
                ErrorCode.PROTOCOL,
                "a record of workflow '" + object.text("requestId") + "' is of a newer release");
    }
}
