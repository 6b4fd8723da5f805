package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.spi.Moment;
import io.mpreg.engine.rpc.run.RequestIdentity;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.rpc.CallReader;
import io.mpreg.wire.rpc.CallWriter;
import io.mpreg.wire.rpc.FlowFields;
import io.mpreg.wire.rpc.WorkflowOptions;
import io.mpreg.wire.trace.CarriedValues;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a durable request.
 *
 * @param request the request with its ids assigned and its arguments encoded
 * @param caller the submitter
 * @param since the time of acceptance, in milliseconds since the epoch
 * @param moment its place among the publications of the submitter's node, if it waits for events
 * @param digest the SHA-256 of the commands, and of the target of the result
 * @param publication the publication of its value, if 0.4.0 has stored it for a call by topic
 * @param payload the encoding of the other components
 * @param oneEventEach false if one event ends the waits of consecutive steps, as in all that 0.3.0
 *     stored
 * @param listener the id of the workflow that may have collected its first events
 * @param run the id of its start, by which providers key the rows of its steps
 * @param starts the steps that start once it is stored; empty if it was stored in the format of
 *     0.4.0
 * @param parent present for a child
 */
public record StoredCall(
        RpcRequest request,
        Caller caller,
        long since,
        Optional<Moment> moment,
        String digest,
        Optional<ResultPublication> publication,
        Payload payload,
        boolean oneEventEach,
        Optional<String> listener,
        String run,
        Optional<List<Integer>> starts,
        Optional<Parent> parent) {

    private static final int MAX_FUNCTIONS_LENGTH = 1024;
    private static final int RUN_LENGTH = 32;

    private static final Form<ResultPublication> PUBLICATION =
            Form.builder(ResultPublication.class)
                    .required("topic")
                    .preset("guarantee", Guarantee.AT_LEAST_ONCE)
                    .rename("by", "caller")
                    .build();

    /** Encodes a request that is accepted now. */
    public static StoredCall of(
            RpcRequest request,
            RequestIdentity identity,
            ClientContext by,
            long now,
            Optional<Moment> moment) {
        Map<String, @Nullable Object> object =
                new CallWriter(by.codec())
                        .of(
                                request.requestId(identity.requestId())
                                        .correlationId(identity.correlationId())
                                        .delivery(Guarantee.FIRE_AND_FORGET));
        object.put(
                "digest",
                FlowFields.withValues(
                        FlowFields.digest(request.headers())
                                .orElseGet(() -> CallWriter.digest(object)),
                        request.headers()));
        object.put("since", now);
        moment.ifPresent(
                at -> {
                    object.put("moment", at.toString());
                    object.putIfAbsent(WorkflowOptions.ONE_EVENT_EACH, true);
                });
        object.put("caller", Caller.FORM.json(by.caller()));
        return read(Payload.json(Json.write(object)));
    }

    /**
     * Decodes a stored request.
     *
     * @throws MpregException {@link ErrorCode#PROTOCOL} if the payload is not a request
     */
    public static StoredCall read(Payload payload) {
        Fields object;
        try {
            object =
                    Fields.of(
                            payload.isJson()
                                    ? Json.message(payload.bytes(), CallWriter.ARGUMENTS)
                                    : null);
        } catch (JsonException e) {
            throw MpregException.of(
                    ErrorCode.PROTOCOL,
                    "the workflow cannot be read: " + e.getMessage(),
                    Map.of(),
                    e);
        }
        return new StoredCall(
                CallReader.request(object),
                Caller.FORM.read(object, "caller"),
                object.whole("since"),
                object.optionalText("moment").map(Moment::parse),
                object.text("digest"),
                PUBLICATION.optional().read(object, "publish"),
                payload,
                object.flag(WorkflowOptions.ONE_EVENT_EACH),
                object.optionalText("listener"),
                object.optionalText("run").orElseGet(() -> derivedRun(object)),
                object.has("starts") ? Optional.of(FactRecord.startsIn(object)) : Optional.empty(),
                object.optionalObject("parent").map(Parent.FORM::read));
    }

    /* Providers have rows with this id, so its parts must stay the same in moves, backups and releases. */
    private static String derivedRun(Fields stored) {
        return stored.whole("since")
                + "-"
                + Integer.toHexString(
                        (stored.text("correlationId", "") + stored.text("digest")).hashCode());
    }

    /** Returns this request as the start that a deferred operation makes, at whichever node. */
    public StoredCall withRun(Ulid operation) {
        return with(Map.of("run", operation.toString()));
    }

    /** Returns the names of its functions, with blanks between them; empty if they are too long. */
    public String functions() {
        return functionsOf(request);
    }

    /** Does the same for any request. */
    public static String functionsOf(RpcRequest request) {
        String all =
                request.commands().stream()
                        .map(Command::function)
                        .filter(function -> !WorkflowFunctions.includes(function))
                        .distinct()
                        .collect(Collectors.joining(" "));
        return all.length() <= MAX_FUNCTIONS_LENGTH ? all : "";
    }

    public boolean undoesOnPurpose() {
        return WorkflowOptions.has(request, EditionOption.UNDO_ON_PURPOSE);
    }

    /**
     * Returns a new request with its first starts. Each submission needs that, so the field is
     * appended without parsing.
     */
    public StoredCall withStarts(List<Integer> steps) {
        byte[] object = payload.bytes();
        byte[] field = Json.write(Map.of("starts", steps));
        field[0] = ',';
        byte[] joined = Arrays.copyOf(object, object.length - 1 + field.length);
        System.arraycopy(field, 0, joined, object.length - 1, field.length);
        return new StoredCall(
                request,
                caller,
                since,
                moment,
                digest,
                publication,
                Payload.json(joined),
                oneEventEach,
                listener,
                run,
                Optional.of(steps),
                parent);
    }

    /** Returns the view of this request in a later stage. Its payload stays that of the first. */
    public StoredCall withSteps(List<Command> steps, boolean firstRound) {
        return new StoredCall(
                withCommands(request, steps),
                caller,
                since,
                moment,
                digest,
                publication,
                payload,
                oneEventEach,
                listener,
                run,
                firstRound ? starts : Optional.of(List.of()),
                parent);
    }

    /** Returns a request with other commands. */
    public static RpcRequest withCommands(RpcRequest all, List<Command> commands) {
        return new RpcRequest(
                commands,
                all.requestId(),
                all.correlationId(),
                all.timeout(),
                all.intermediate(),
                all.summary(),
                all.progress(),
                all.delivery(),
                all.cacheable(),
                all.priority(),
                all.deadline(),
                all.transactions(),
                all.progressOptions(),
                all.headers(),
                all.onEnd(),
                all.kind());
    }

    /**
     * Returns this request as a child.
     *
     * @param mark a digest of the parent's step, so that any other start of its id is a conflict
     */
    public StoredCall asChild(Parent of, String mark) {
        return with(
                Map.of(
                        "parent",
                        Parent.FORM.json(of),
                        "digest",
                        mark,
                        "run",
                        mark.substring(0, RUN_LENGTH)));
    }

    /** Returns its id, that of its parent, and so on. */
    public List<String> lineage() {
        return Stream.concat(
                        Stream.of(requestId()),
                        parent.stream().flatMap(of -> of.lineage().stream()))
                .toList();
    }

    public StoredCall withListener(String id) {
        return with(Map.of("listener", id));
    }

    /** Returns this request as if it had been accepted together with another. */
    public StoredCall asOldAs(StoredCall other) {
        return with(Map.of("since", other.since, "moment", other.moment.orElseThrow().toString()));
    }

    private StoredCall with(Map<String, ?> changes) {
        Map<Object, @Nullable Object> object =
                new LinkedHashMap<>(
                        Fields.of(Json.message(payload.bytes(), CallWriter.ARGUMENTS)).fields());
        object.putAll(changes);
        return read(Payload.json(Json.write(object)));
    }

    public boolean keepsResult() {
        return WorkflowOptions.has(request, EditionOption.KEEP_RESULTS);
    }

    public Origin origin() {
        return new Origin(caller.owner(), functions(), request.kind().orElse(""));
    }

    /** Returns the {@linkplain CarriedValues#text text} of its carried values. */
    public String carried() {
        return CarriedValues.text(CarriedValues.in(request.headers().values()));
    }

    public String requestId() {
        return request.requestId().orElseThrow();
    }

    public String correlationId() {
        return request.correlationId().orElse("");
    }
}
