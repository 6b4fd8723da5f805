package io.mpreg.api.cdi.method;

import io.mpreg.api.Message;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cdi.definition.Annotations;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.security.MethodGuard;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.cdi.transaction.ConsumerTransaction;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.name.TopicGrammar;
import io.mpreg.wire.name.Version;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The annotated methods of an application. They are collected while the container starts,
 * registered once it has started, and unregistered when it stops.
 *
 * <p><b>Threads.</b> The container calls it on one thread at a time.
 */
public final class ServedMethods {

    private static final System.Logger LOG = System.getLogger(ServedMethods.class.getName());

    /** Time that a stopping application waits for calls in flight. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /** Prefix of the function names reserved for the node. */
    private static final String RESERVED_PREFIX = "mpreg.";

    private final ApplicationTransactions transactions;
    private final ObservedCalls observed;
    private final List<ServedMethod> found = new ArrayList<>();
    private final List<TopicObserver> observers = new ArrayList<>();
    private final DefinitionErrors problems = new DefinitionErrors();
    private final DeclaredQueues queues = new DeclaredQueues();
    private final CallsInFlight running = new CallsInFlight();
    private final List<BeanInvoker> invokers = new ArrayList<>();
    private final List<TrackedRegistration<?>> receivers = new ArrayList<>();
    private final List<TrackedRegistration<?>> consumers = new ArrayList<>();

    public ServedMethods(ApplicationTransactions transactions, ObservedCalls observed) {
        this.observed = observed;
        this.transactions = transactions;
    }

    /** Collects and validates the annotated methods of a bean. */
    public void inspect(Bean<?> bean, AnnotatedType<?> type) {
        for (AnnotatedMethod<?> annotated : type.getMethods()) {
            Method method = annotated.getJavaMember();
            if (method.isBridge()) {
                // The compiler copies annotations to bridge methods.
                continue;
            }
            int before = found.size();
            MethodGuard guard = MethodGuard.of(annotated, type);
            function(bean, guard, annotated, method).ifPresent(found::add);
            subscriber(bean, guard, annotated, method).ifPresent(found::add);
            consumer(bean, guard, type, annotated, method).ifPresent(found::add);
            if (found.size() > before && BeanInvoker.view(bean, method).isEmpty()) {
                problems.add(
                        annotation(found.get(before)),
                        method,
                        "no local interface of the EJB has the method; add it to one, or use"
                                + " @LocalBean");
            }
        }
    }

    private static Class<? extends Annotation> annotation(ServedMethod method) {
        if (method instanceof FunctionMethod) {
            return MpregFunction.class;
        }
        return method instanceof SubscriberMethod ? MpregSubscribe.class : MpregConsumer.class;
    }

    private Optional<ServedMethod> function(
            Bean<?> bean, MethodGuard guard, AnnotatedMethod<?> annotated, Method method) {
        MpregFunction function = Annotations.read(annotated, MpregFunction.class);
        if (function == null) {
            return Optional.empty();
        }
        problems.check(MpregFunction.class, method, () -> checkFunction(function));
        if (!function.cacheFor().isEmpty() && DurationText.parse(function.cacheFor()).isEmpty()) {
            problems.add(
                    MpregFunction.class,
                    method,
                    "cacheFor is '"
                            + function.cacheFor()
                            + "', should be a duration such as 30s or 10m");
        }
        return MethodSignature.ofFunction(MpregFunction.class, method, problems)
                .map(signature -> new FunctionMethod(bean, guard, signature, function));
    }

    private static void checkFunction(MpregFunction function) {
        TopicGrammar.checkTopic(function.value());
        Version.parse("version", function.version());
        if (function.value().startsWith(RESERVED_PREFIX)) {
            throw MpregRequestException.field(
                    "value", "only the node provides functions below '" + RESERVED_PREFIX + "'");
        }
        if (function.concurrency() < 0) {
            throw MpregRequestException.field(
                    "concurrency",
                    "it is "
                            + function.concurrency()
                            + ", should be 0 for the node's default or more");
        }
        if (function.cacheTags().length > 0 && function.cacheFor().isEmpty()) {
            throw MpregRequestException.field(
                    "cacheTags", "there are no results to invalidate; give cacheFor as well");
        }
        for (String pattern : function.topics()) {
            TopicGrammar.checkPattern(pattern);
        }
        if (!function.publishTo().isEmpty()) {
            TopicGrammar.checkTopic(function.publishTo());
            if (function.topics().length == 0) {
                throw MpregRequestException.field(
                        "publishTo",
                        "only results of topic-triggered calls are published; give topics as well");
            }
        }
    }

    private Optional<ServedMethod> subscriber(
            Bean<?> bean, MethodGuard guard, AnnotatedMethod<?> annotated, Method method) {
        MpregSubscribe subscribe = Annotations.read(annotated, MpregSubscribe.class);
        SubscriptionOptions options = Annotations.read(annotated, SubscriptionOptions.class);
        boolean shared = Annotations.read(annotated, SharedSubscription.class) != null;
        if (shared && (options == null || !options.persistent())) {
            problems.add(
                    SharedSubscription.class,
                    method,
                    "it needs @MpregSubscribe and @SubscriptionOptions(durable = \"...\", persistent = true); add them");
        }
        if (subscribe == null) {
            if (options != null) {
                problems.add(
                        SubscriptionOptions.class,
                        method,
                        "the method has no @MpregSubscribe; add it");
            }
            return Optional.empty();
        }
        problems.check(
                SubscriptionOptions.class,
                method,
                () -> DeclaredSubscription.of(subscribe, options));
        if (subscribe.value().length == 0) {
            problems.add(MpregSubscribe.class, method, "it names no pattern; add one");
        }
        for (String pattern : subscribe.value()) {
            problems.check(MpregSubscribe.class, method, () -> TopicGrammar.checkPattern(pattern));
        }
        if (subscribe.onSlow() == SlowConsumerPolicy.COALESCE && subscribe.keyHeader().isEmpty()) {
            problems.add(
                    MpregSubscribe.class,
                    method,
                    "onSlow is COALESCE, which needs a keyHeader; name the header that tells"
                            + " messages apart");
        }
        if (subscribe.onSlow() != SlowConsumerPolicy.COALESCE
                && !subscribe.keyHeader().isEmpty()
                && (options == null || options.choice() != GroupChoice.STICKY)) {
            problems.add(
                    MpregSubscribe.class,
                    method,
                    "keyHeader has no effect unless onSlow is COALESCE; set that, or remove it");
        }
        return MethodSignature.ofReceiver(MpregSubscribe.class, Message.class, method, problems)
                .map(
                        signature ->
                                new SubscriberMethod(
                                        bean, guard, signature, subscribe, options, shared));
    }

    private Optional<ServedMethod> consumer(
            Bean<?> bean,
            MethodGuard guard,
            AnnotatedType<?> type,
            AnnotatedMethod<?> annotated,
            Method method) {
        MpregConsumer consumer = Annotations.read(annotated, MpregConsumer.class);
        if (consumer == null) {
            if (annotated.isAnnotationPresent(MpregReplicas.class)) {
                problems.add(MpregReplicas.class, method, "the method is no @MpregConsumer");
            }
            if (annotated.isAnnotationPresent(MpregStream.class)) {
                problems.add(
                        MpregStream.class,
                        method,
                        "the method is no @MpregConsumer; add that annotation, which names the stream");
            }
            if (annotated.isAnnotationPresent(MpregTransactions.class)
                    && !annotated.isAnnotationPresent(Produces.class)) {
                problems.add(
                        MpregTransactions.class,
                        method,
                        "the method is no @MpregConsumer; put the annotation on the injected client or region");
            }
            return Optional.empty();
        }
        problems.check(MpregConsumer.class, method, () -> NameGrammar.checkQueue(consumer.queue()));
        problems.check(
                MpregConsumer.class,
                method,
                () ->
                        queues.add(
                                consumer,
                                Annotations.read(annotated, MpregReplicas.class),
                                DefinitionErrors.name(method)));
        MpregStream stream = Annotations.read(annotated, MpregStream.class);
        if (stream != null) {
            problems.check(
                    MpregStream.class,
                    method,
                    () -> queues.addStream(consumer, stream, DefinitionErrors.name(method)));
        }
        if (consumer.concurrency() < 1) {
            problems.add(
                    MpregConsumer.class,
                    method,
                    "concurrency is " + consumer.concurrency() + ", should be at least 1");
        }
        return MethodSignature.ofReceiver(MpregConsumer.class, Delivery.class, method, problems)
                .map(
                        signature ->
                                new ConsumerMethod(
                                        bean,
                                        guard,
                                        signature,
                                        consumer,
                                        queues,
                                        new ConsumerTransaction(
                                                transactions, bean, type, annotated),
                                        observed));
    }

    /**
     * Collects and validates an observer method if it has {@link OnTopic}.
     *
     * @param name the readable name of the method
     */
    public void inspect(ObserverMethod<?> observer, String name, MethodGuard guard) {
        TopicObserver.of(observer, guard)
                .ifPresent(
                        found -> {
                            observers.add(found);
                            problems.check(
                                    OnTopic.class,
                                    name,
                                    () -> TopicGrammar.checkPattern(found.annotation().value()));
                        });
    }

    /** Returns the definition errors. */
    public List<String> problems() {
        return problems.texts();
    }

    /** Returns the transactions of the consumer methods. */
    public List<ConsumerTransaction> consumerTransactions() {
        return found.stream()
                .filter(ConsumerMethod.class::isInstance)
                .map(method -> ((ConsumerMethod) method).transaction())
                .toList();
    }

    public boolean isEmpty() {
        return found.isEmpty() && observers.isEmpty();
    }

    /** Registers the methods as soon as there is a node. */
    public void start(BeanManager manager, NodeTracker node) {
        RequestScope requests = new RequestScope(manager);
        observers.forEach(
                observer -> receivers.add(observer.tracked(requests, running, node.callers())));
        List<TrackedRegistration<?>> persistent = new ArrayList<>();
        for (ServedMethod served : found) {
            BeanInvoker invoker =
                    BeanInvoker.of(manager, served.bean(), served.signature().method(), requests)
                            .orElseThrow();
            invokers.add(invoker);
            TrackedRegistration<?> tracked = served.tracked(invoker, running, node);
            (served instanceof ConsumerMethod ? consumers : receivers).add(tracked);
            if (served instanceof SubscriberMethod subscriber && subscriber.isPersistent()) {
                persistent.add(tracked);
            }
        }
        // Those that may wait for the cluster's registry come last, so that they delay no others.
        List<TrackedRegistration<?>> all = new ArrayList<>(receivers);
        all.removeAll(persistent);
        all.addAll(persistent);
        all.addAll(consumers);
        node.registerLater(all);
    }

    /**
     * Refuses new calls, waits for calls in flight, and unregisters the methods. Consumers close
     * last, after the calls in flight have settled their deliveries.
     *
     * <p>No request is sent over a connection: the node may be stopping too, and registrations end
     * with the connection.
     */
    public void stop(NodeTracker node) {
        running.stop();
        Consumer<TrackedRegistration<?>> end =
                node.isDirect() ? TrackedRegistration::close : TrackedRegistration::detach;
        receivers.forEach(end);
        int left = running.await(STOP_TIMEOUT);
        if (left > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the application stops while {0} calls of its methods still run, after waiting"
                            + " {1} for them",
                    left,
                    STOP_TIMEOUT);
        }
        running.abandon();
        consumers.forEach(end);
        invokers.forEach(BeanInvoker::close);
        receivers.clear();
        consumers.clear();
        invokers.clear();
    }
}
