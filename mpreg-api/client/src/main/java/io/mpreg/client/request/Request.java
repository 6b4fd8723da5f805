package io.mpreg.client.request;

import io.mpreg.api.Correlation;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Millis;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.PackCodec;
import io.mpreg.wire.bin.PartCodec;
import io.mpreg.wire.bin.PublishCodec;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.rpc.NewerFields;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.rpc.WorkflowOptions;
import io.mpreg.wire.trace.CarriedHeaders;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A request and its encodings, JSON and binary. Absent fields are omitted. Not thread-safe. */
public final class Request {

    private final String op;

    /** Created lazily, because a binary request needs no fields. */
    private @Nullable Map<String, @Nullable Object> fields;

    private @Nullable Compact compact;
    private Runnable jsonFields = () -> {};
    private String feature = "";
    private LinkTerms terms = LinkTerms.NONE;
    private long transfer;
    private long link;
    private Consumer<MpregException> refused = failure -> {};

    private Request(String op) {
        this.op = op;
    }

    /** The binary encoder of a request. */
    @FunctionalInterface
    public interface Compact {

        /** Writes the request with the given id. */
        void write(BinaryWriter out, long id);
    }

    /**
     * Creates a {@code publish} request.
     *
     * @param publication a publication whose payload is a {@link Payload}
     */
    public static Request publish(Publication publication) {
        Publication message = correlated(publication);
        Request request = op("publish");
        if (!PublishCodec.fits(message)) {
            request.addJsonFields(message);
        } else {
            request.compact(
                    (out, id) -> PublishCodec.publish(out, id, message),
                    () -> request.addJsonFields(message));
        }
        return hasCopyOptions(message) ? request.withCopiesField(CopyOptions.HEADER) : request;
    }

    /** Returns whether a publication needs {@link #withCopiesField}. */
    public static boolean hasCopyOptions(Publication message) {
        return message.headers().values().containsKey(CopyOptions.HEADER);
    }

    /** Keeps a request from a node that would ignore a field about the copies in bound queues. */
    public Request withCopiesField(String field) {
        Runnable before = jsonFields;
        // Without the feature a binary request falls back to JSON, and so comes to the check.
        feature = Feature.COPIES;
        jsonFields =
                () -> {
                    if (!terms.features().contains(Feature.COPIES)) {
                        throw MpregRequestException.field(
                                field,
                                "the node is too old for it, so the request was not sent; upgrade the node");
                    }
                    before.run();
                };
        return this;
    }

    /** Adds what a publication lacks of the calling thread's correlation and carried values. */
    @SuppressWarnings("ReferenceEquality") // unchanged headers are the same object
    static Publication correlated(Publication message) {
        Headers headers = CarriedHeaders.ofThread(Correlation.onto(message.headers()));
        return headers == message.headers() ? message : message.headers(headers);
    }

    /** Does the same for a queue message. */
    @SuppressWarnings("ReferenceEquality") // unchanged headers are the same object
    public static QueueMessage correlated(QueueMessage message) {
        Headers headers = CarriedHeaders.ofThread(Correlation.onto(message.headers()));
        return headers == message.headers() ? message : message.headers(headers);
    }

    /** Does the same for an RPC request. */
    public static RpcRequest correlated(RpcRequest given) {
        RpcRequest calls = CallScope.carrying(CallScope.traced(given));
        return calls.correlationId().isPresent()
                ? calls
                : Correlation.current().map(calls::correlationId).orElse(calls);
    }

    /**
     * Adds the calling thread's trace context, and its correlation id unless the fields have one.
     */
    public Request correlated() {
        TraceContext.current().ifPresent(trace -> with("headers", trace.fields()));
        return fields().containsKey(Headers.CORRELATION_ID)
                ? this
                : with(Headers.CORRELATION_ID, Correlation.current());
    }

    /**
     * Gives the request a binary form.
     *
     * @param form the binary encoder
     * @param spelled adds the fields if the request has to be sent as JSON
     */
    public Request compact(Compact form, Runnable spelled) {
        compact = form;
        jsonFields = spelled;
        return this;
    }

    /** Gives the request a binary form that needs an optional feature of the node. */
    public Request compact(Compact form, Runnable spelled, String needed) {
        feature = needed;
        return compact(form, spelled);
    }

    /**
     * Keeps a request without a binary form from a node that would ignore its workflow fields. The
     * check is made for the link that takes the request, which may not exist yet.
     *
     * @param calls gives the fields of its calls; it runs only for such a node
     */
    public Request withWorkflowField(Supplier<List<Fields>> calls) {
        jsonFields =
                () -> {
                    if (!terms.features().contains(Feature.WORKFLOW_OPTIONS)
                            && calls.get().stream().anyMatch(NewerFields::hasSignalId)) {
                        requireSignalIds();
                    }
                    if (!terms.features().contains(Feature.WORKFLOWS)) {
                        calls.get()
                                .forEach(
                                        call ->
                                                NewerFields.first(call)
                                                        .ifPresent(
                                                                field ->
                                                                        refuse(
                                                                                field,
                                                                                "workflows")));
                    } else if (!terms.features().contains(Feature.SIGNALS)) {
                        calls.get()
                                .forEach(
                                        call ->
                                                NewerFields.ofSignals(call)
                                                        .ifPresent(
                                                                field ->
                                                                        refuse(
                                                                                field,
                                                                                "signals, kinds and conditions")));
                    } else if (!terms.features().contains(Feature.WORKFLOW_OPTIONS)
                            && calls.get().stream()
                                    .filter(this::isWorkflow)
                                    .anyMatch(NewerFields::sharesEvents)) {
                        refuse(
                                WorkflowOptions.ONE_EVENT_EACH,
                                "one event that ends several waits, as editions before 0.4 have it ("
                                        + EditionOption.ONE_EVENT_EACH.key()
                                        + ")");
                    }
                    requireOption(
                            calls, WorkflowOptions.UNDO_ON_PURPOSE, EditionOption.UNDO_ON_PURPOSE);
                    requireOption(calls, WorkflowOptions.KEEP_RESULTS, EditionOption.KEEP_RESULTS);
                };
        return this;
    }

    private void requireOption(Supplier<List<Fields>> calls, String field, EditionOption option) {
        if (!terms.features().contains(Feature.WORKFLOW_OPTIONS)
                && calls.get().stream()
                        .filter(this::isWorkflow)
                        .anyMatch(call -> call.flag(field))) {
            refuse(field, "the workflows of edition 0.5 (" + option.key() + ")");
        }
    }

    /** Keeps a signal from a node that would ignore its id. */
    public Request withSignalId() {
        jsonFields = this::requireSignalIds;
        return this;
    }

    private void requireSignalIds() {
        if (!terms.features().contains(Feature.WORKFLOW_OPTIONS)) {
            refuse(SignalIds.FIELD, "the ids of signals (" + EditionOption.SIGNAL_IDS.key() + ")");
        }
    }

    private boolean isWorkflow(Fields call) {
        return !op.equals("rpc.call") || call.has("delivery");
    }

    private static void refuse(String field, String what) {
        throw MpregRequestException.field(
                field,
                "the node is too old for "
                        + what
                        + ", so the request was not sent; upgrade the node");
    }

    /** Binds the request to the link of an epoch, because its ids are valid only on that link. */
    public Request onLink(long number) {
        link = number;
        return this;
    }

    /** Sets a listener for the node's refusal. It runs before the caller is notified. */
    public Request whenRefused(Consumer<MpregException> listener) {
        refused = listener;
        return this;
    }

    /** Reports the node's refusal to the listener. */
    public void refused(MpregException failure) {
        refused.accept(failure);
    }

    /** Returns whether the request is bound to a link. */
    public boolean isBound() {
        return link != 0;
    }

    /** Returns whether the request may be sent on the link of this epoch. */
    public boolean isFor(long number) {
        return link == 0 || link == number;
    }

    /**
     * Creates a binary message that has no id and no reply.
     *
     * @param number distinguishes it from other such messages in flight
     */
    public static Request oneWay(String op, long number, Compact form) {
        Request oneWay = op(op).compact(form, () -> {});
        // Requests use the even transfer numbers.
        oneWay.transfer = number << 1 | 1;
        return oneWay;
    }

    /** Applies the link's terms, and falls back to JSON if the node lacks the needed feature. */
    public void limitTo(LinkTerms agreed) {
        terms = agreed;
        if (!feature.isEmpty() && !agreed.features().contains(feature)) {
            compact = null;
        }
    }

    private void addJsonFields(Publication message) {
        with("topic", message.topic());
        with("payload", Payloads.toFrame((Payload) Objects.requireNonNull(message.payload())));
        unlessEmpty("headers", message.headers().values());
        with("correlationId", message.headers().correlationId());
        with("messageId", message.messageId());
        with("guarantee", message.guarantee().name());
        if (!PublishCodec.fits(message)) {
            with("priority", message.priority().name());
            millis("ttlMs", message.timeToLive());
            with("requiredAcks", message.requiredAcks());
        }
    }

    public static Request op(String op) {
        return new Request(op);
    }

    /** Creates the request of an operation that has forms. */
    public static <Q> Request of(Operation<Q, ?> operation, Q value) {
        Request request = new Request(operation.name());
        operation.request().write(value, request.fields());
        return request;
    }

    public Request with(String name, @Nullable Object value) {
        fields().put(name, value);
        return this;
    }

    public Request with(String name, Optional<?> value) {
        value.ifPresent(present -> fields().put(name, present.toString()));
        return this;
    }

    /** Adds all given fields. */
    public Request all(Map<String, ? extends @Nullable Object> more) {
        fields().putAll(more);
        return this;
    }

    public Request millis(String name, Optional<Duration> value) {
        value.ifPresent(present -> fields().put(name, Millis.of(present)));
        return this;
    }

    public Request millis(String name, Duration value) {
        return millis(name, value.isZero() ? Optional.empty() : Optional.of(value));
    }

    public Request unlessEmpty(String name, Iterable<?> values) {
        return values.iterator().hasNext() ? with(name, values) : this;
    }

    public Request unlessEmpty(String name, Map<?, ?> values) {
        return values.isEmpty() ? this : with(name, values);
    }

    public Map<String, @Nullable Object> fields() {
        Map<String, @Nullable Object> all = fields;
        if (all == null) {
            all = new LinkedHashMap<>();
            fields = all;
            all.put("op", op);
        }
        return all;
    }

    public String op() {
        return op;
    }

    /** Returns whether the request has a binary form of its own. */
    public boolean isCompact() {
        return compact != null;
    }

    /**
     * Writes the request into a binary frame.
     *
     * @throws MpregRequestException if it cannot be encoded; the caller must discard the partial
     *     output
     */
    public void write(BinaryWriter out, long id) {
        Compact form = compact;
        if (form == null) {
            out.json(toFrame(id));
        } else {
            out.refers(terms.refers());
            form.write(out, id);
            if (out.sawLoneSurrogate() && transfer == 0) {
                throw MpregRequestException.field(
                        op, "a topic, name, id or header has a lone surrogate");
            }
        }
    }

    /** Returns the binary encoding, without the frame's version byte. */
    public byte[] toBinary(long id) {
        BinaryWriter out = new BinaryWriter();
        write(out, id);
        return out.tail(1);
    }

    /** Returns whether a message of this size may need to be compressed, split or refused. */
    public boolean needsPackOrSplit(int size) {
        return size > terms.maxUnsplitBytes() || terms.packs(size);
    }

    /**
     * Compresses the message if the terms say so, and splits it if it is long.
     *
     * @param message the binary encoding of this request
     * @throws MpregException if the message exceeds the node's limit
     */
    public List<byte[]> packAndSplit(byte[] message, long id) {
        terms.checkSize(op, message.length);
        byte[] packed = terms.packs(message.length) ? PackCodec.packed(message) : message;
        return packed.length > PartCodec.SPLIT_THRESHOLD && terms.divides()
                ? PartCodec.split(transfer == 0 ? id << 1 : transfer, packed)
                : List.of(packed);
    }

    /**
     * Returns the JSON encoding.
     *
     * @throws MpregException if the message exceeds the node's limit
     */
    public byte[] toFrame(long id) {
        jsonFields.run();
        fields().put("id", Long.toString(id, Character.MAX_RADIX));
        byte[] frame = Json.write(fields());
        terms.checkSize(op, frame.length);
        return frame;
    }
}
