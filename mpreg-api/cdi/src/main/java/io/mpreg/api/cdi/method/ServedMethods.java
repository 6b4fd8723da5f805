package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.BeanMethod;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.bean.RequestScope;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.lock.LeaderMethods;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.security.MethodGuard;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.cdi.transaction.ConsumerTransaction;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.client.Receiver;
import io.mpreg.wire.name.TopicGrammar;
import io.mpreg.wire.transaction.EarlyDeclaration;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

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

    private final ApplicationTransactions transactions;
    private final ObservedCalls observed;
    private final List<ServedMethod> found = new ArrayList<>();
    private final List<TopicObserver> observers = new ArrayList<>();
    private final DefinitionErrors problems = new DefinitionErrors();
    private final DeclaredQueues queues = new DeclaredQueues();
    private final DeclaredBindings bindings = new DeclaredBindings(queues);
    private final ScheduledMethods schedules;
    private final LeaderMethods leaders = new LeaderMethods();
    private final CallsInFlight running = new CallsInFlight();
    private final List<TrackedRegistration<?>> bound = new ArrayList<>();
    private final List<BeanInvoker> invokers = new ArrayList<>();
    private final List<TrackedRegistration<?>> receivers = new ArrayList<>();
    private final List<TrackedRegistration<?>> consumers = new ArrayList<>();

    public ServedMethods(ApplicationTransactions transactions, ObservedCalls observed) {
        this.observed = observed;
        this.transactions = transactions;
        this.schedules = new ScheduledMethods(queues, transactions, observed);
    }

    /** Collects and validates the annotated methods of a bean. */
    public void inspect(Bean<?> bean, AnnotatedType<?> type) {
        bindings.inspect(type, problems);
        List<BeanMethod> methods =
                type.getMethods().stream()
                        // The compiler copies annotations to bridge methods.
                        .filter(annotated -> !annotated.getJavaMember().isBridge())
                        .map(annotated -> new BeanMethod(bean, type, annotated))
                        .toList();
        leaders.inspect(methods, problems);
        for (BeanMethod one : methods) {
            FunctionMethod.of(one, problems).ifPresent(found::add);
            DeclaredSelector.check(one, problems);
            SubscriberMethod.of(one, observed, problems).ifPresent(found::add);
            ConsumerMethod.of(one, queues, transactions, observed, problems).ifPresent(found::add);
            schedules.inspect(one, problems);
        }
    }

    /**
     * Collects and validates an observer method if it has {@link OnTopic}.
     *
     * @param name the readable name of the method
     */
    public void inspect(ObserverMethod<?> observer, String name, MethodGuard guard) {
        TopicObserver.of(observer, name, guard)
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

    /**
     * Completes the methods whose annotations refer to the configuration, and returns the errors.
     */
    public List<String> configure(Function<String, Optional<String>> configuration) {
        DefinitionErrors errors = new DefinitionErrors();
        found.addAll(schedules.configure(configuration, errors));
        return errors.texts();
    }

    /**
     * Makes the declared bindings come before any message, also one of an early start-up method.
     */
    public void declareBindings(NodeTracker node) {
        bound.addAll(bindings.tracked());
        node.prerequisites().add(bound);
        Stream.concat(queues.names().stream(), bindings.all().stream().map(QueueBinding::queue))
                .distinct()
                .flatMap(queue -> queues.creation(queue).stream())
                .forEach(queue -> node.early().expect(EarlyDeclaration.of(queue)));
        bindings.all().forEach(binding -> node.early().expect(EarlyDeclaration.of(binding)));
    }

    /** Returns the transactions of the consumer methods. */
    public List<ConsumerTransaction> consumerTransactions() {
        return found.stream()
                .filter(ConsumerMethod.class::isInstance)
                .map(method -> ((ConsumerMethod) method).transaction())
                .toList();
    }

    /** Returns the number of calls that the consumer methods may make at once. */
    public int concurrency() {
        long calls =
                found.stream()
                        .mapToLong(
                                method ->
                                        method instanceof ConsumerMethod consumer
                                                ? consumer.annotation().concurrency()
                                                : 0)
                        .sum();
        return (int) Math.min(Integer.MAX_VALUE, calls);
    }

    public boolean isEmpty() {
        return found.isEmpty()
                && observers.isEmpty()
                && bindings.isEmpty()
                && schedules.isEmpty()
                && leaders.isEmpty();
    }

    /** Registers the methods as soon as there is a node. */
    public void start(BeanManager manager, NodeTracker node) {
        if (!isEmpty()) {
            logStart(node.application().name());
        }
        RequestScope requests = new RequestScope(manager);
        for (TopicObserver observer : observers) {
            Receiver shown = node.receivers().add(Receiver.Kind.OBSERVER, observer.name());
            receivers.add(observer.tracked(requests, running, node, shown).shownAs(shown));
        }
        List<TrackedRegistration<?>> persistent = new ArrayList<>();
        for (ServedMethod served : found) {
            BeanInvoker invoker =
                    BeanInvoker.of(manager, served.bean(), served.signature().method(), requests)
                            .orElseThrow();
            invokers.add(invoker);
            Receiver shown =
                    node.receivers()
                            .add(
                                    served.role().kind(),
                                    DefinitionErrors.name(served.signature().method()));
            TrackedRegistration<?> tracked =
                    served.tracked(invoker, running, node, shown).shownAs(shown);
            (served instanceof ConsumerMethod ? consumers : receivers).add(tracked);
            if (served instanceof SubscriberMethod subscriber && subscriber.isPersistent()) {
                persistent.add(tracked);
            }
        }
        // Those that may wait for the cluster's registry come last, so that they delay no others.
        List<TrackedRegistration<?>> all = new ArrayList<>(receivers);
        all.removeAll(persistent);
        all.addAll(leaders.start(manager, requests, node.host(), node.receivers()));
        node.prerequisites().tryNow();
        all.addAll(bound);
        all.addAll(persistent);
        all.addAll(consumers);
        TrackedRegistration<?> announcement = schedules.tracked(node, definitions(node));
        receivers.add(announcement);
        all.add(announcement);
        node.registerLater(all);
    }

    /** Returns the queues, bindings and regions that the annotations declare. */
    private List<String> definitions(NodeTracker node) {
        return Stream.of(
                        queues.names().stream().map(queue -> "queue " + queue),
                        bindings.definitions(),
                        node.regions().names().stream().map(region -> "region " + region))
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    private void logStart(String application) {
        StartLine line = new StartLine(application);
        observers.forEach(
                observer -> line.add(MethodRole.OBSERVER, StartLine.shortName(observer.name())));
        found.forEach(
                served -> line.add(served.role(), served.bean(), served.signature().method()));
        leaders.beginnings()
                .forEach(begin -> line.add(MethodRole.LEADER, begin.bean(), begin.method()));
        String brief = line.brief();
        LOG.log(System.Logger.Level.INFO, brief);
        String full = line.full();
        if (!full.equals(brief)) {
            LOG.log(System.Logger.Level.DEBUG, full);
        }
    }

    /**
     * Refuses new calls, waits for calls in flight, and unregisters the methods. Consumers close
     * last, after the calls in flight have settled their deliveries.
     *
     * <p>No request is sent over a connection: the node may be stopping too, and registrations end
     * with the connection. Only a leader releases its lock, which would outlast the connection.
     */
    public void stop(NodeTracker node) {
        running.stop();
        Consumer<TrackedRegistration<?>> end =
                node.isDirect() ? TrackedRegistration::close : TrackedRegistration::detach;
        receivers.forEach(end);
        leaders.stop(STOP_TIMEOUT);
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
