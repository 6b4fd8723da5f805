package io.mpreg.wire.transaction;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.queue.ConsumerForms;
import io.mpreg.wire.queue.QueueForms;
import io.mpreg.wire.rpc.RpcForms;
import io.mpreg.wire.topic.TopicForms;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A queue, binding, group, persistent name or function's queue that an application asks for before
 * its node has joined. It is stored as an {@linkplain EarlyOperations early} publication, so it
 * lasts as long as the messages that rely on it, and keeps its place among them.
 *
 * @param request the JSON of the protocol's request for it
 */
public record EarlyDeclaration(Kind kind, Payload request) {
    private static final String PREFIX = "mpreg.declare.";

    /** The kinds. Their names are stored. */
    public enum Kind {
        QUEUE,
        BINDING,
        GROUP,
        NAME,
        FUNCTION;

        private final String topic = PREFIX + name().toLowerCase(Locale.ROOT);
    }

    public static EarlyDeclaration of(QueueSpec queue) {
        return of(Kind.QUEUE, QueueForms.SPEC, queue);
    }

    public static EarlyDeclaration of(QueueBinding binding) {
        return of(Kind.BINDING, QueueForms.BIND.request(), binding);
    }

    /** Returns the declaration of a consumer's group. */
    public static EarlyDeclaration of(ConsumerSpec consumer) {
        ConsumerSpec plain = ConsumerSpec.of(consumer.queue());
        ConsumerSpec grouped = consumer.group().map(plain::group).orElse(plain);
        return of(
                Kind.GROUP,
                ConsumerForms.CONSUME.request(),
                consumer.from().map(grouped::from).orElse(grouped));
    }

    public static EarlyDeclaration of(SubscriptionSpec persistent) {
        return of(Kind.NAME, TopicForms.SPEC, persistent);
    }

    /** Returns the declaration of the queue that collects the topics of a function. */
    public static EarlyDeclaration of(FunctionSpec function) {
        FunctionSpec bare =
                FunctionSpec.named(function.name())
                        .topics(function.topics().toArray(String[]::new));
        return of(
                Kind.FUNCTION,
                RpcForms.REGISTER.request(),
                function.publishTo().map(bare::publishTo).orElse(bare));
    }

    private static <T> EarlyDeclaration of(Kind kind, Form<T> form, T value) {
        return new EarlyDeclaration(kind, Payload.json(form.toBytes(value)));
    }

    /** Returns the declaration that an operation carries, if any. */
    public static Optional<EarlyDeclaration> in(DeferredOperation operation) {
        if (!(operation instanceof DeferredOperation.Publish)
                || !EarlyOperations.isMarked(operation)) {
            return Optional.empty();
        }
        return Stream.of(Kind.values())
                .filter(kind -> kind.topic.equals(operation.target()))
                .findAny()
                .map(kind -> new EarlyDeclaration(kind, operation.payload()));
    }

    /** Returns the operation that carries it. */
    public DeferredOperation toOperation(Ulid id) {
        return EarlyOperations.mark(
                new DeferredOperation.Publish(id, Publication.on(kind.topic).payload(request)),
                Optional.empty());
    }

    public QueueSpec asQueue() {
        return read(QueueForms.SPEC);
    }

    public QueueBinding asBinding() {
        return read(QueueForms.BIND.request());
    }

    public ConsumerSpec asGroup() {
        return read(ConsumerForms.CONSUME.request());
    }

    public SubscriptionSpec asName() {
        return read(TopicForms.SPEC);
    }

    public FunctionSpec asFunction() {
        return read(RpcForms.REGISTER.request());
    }

    private <T> T read(Form<T> form) {
        return form.fromBytes(request.text().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the queue that it concerns; empty for a persistent name or a function. */
    public Optional<String> queue() {
        return switch (kind) {
            case QUEUE -> Optional.of(asQueue().name());
            case BINDING -> Optional.of(asBinding().queue());
            case GROUP -> Optional.of(asGroup().queue());
            case NAME, FUNCTION -> Optional.empty();
        };
    }

    /** Returns the patterns of the topics that it receives. */
    public List<String> patterns() {
        return switch (kind) {
            case QUEUE, GROUP -> List.of();
            case BINDING -> asBinding().patterns();
            case NAME -> asName().patterns();
            case FUNCTION -> List.copyOf(asFunction().topics());
        };
    }

    /** Names it for logs and alerts, or throws if its request is malformed. */
    public String description() {
        return switch (kind) {
            case QUEUE -> "the creation of queue " + asQueue().name();
            case BINDING -> "the binding of queue " + asBinding().queue();
            case GROUP -> "a consumer group of queue " + asGroup().queue();
            case FUNCTION -> "the queue of function " + asFunction().name();
            case NAME ->
                    "the persistent name "
                            + asName().durable()
                                    .orElseThrow(
                                            () ->
                                                    MpregRequestException.field(
                                                            "durable", "it is missing"));
        };
    }
}
