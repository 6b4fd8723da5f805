package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.BeanMethod;
import io.mpreg.api.cdi.bean.StartGate;
import io.mpreg.api.cdi.carrier.CarrierChecks;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.lock.LeaderMethods;
import io.mpreg.api.cdi.lock.LockedCalls;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.Prerequisite;
import io.mpreg.api.cdi.node.Prerequisites;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.payload.Cases;
import io.mpreg.api.cdi.security.MethodGuard;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.cdi.transaction.ConsumerTransaction;
import io.mpreg.api.cdi.transaction.Demarcation;
import io.mpreg.api.codec.mapping.MappingRules;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.spi.StartupHold;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.client.Receiver;
import io.mpreg.wire.name.TopicGrammar;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The annotated methods of an application. They are collected while the container starts,
 * registered once it has started, and unregistered when it stops.
 *
 * <p><b>Threads.</b> The container calls it on one thread at a time.
 */
public final class ServedMethods {

    private static final System.Logger LOG = System.getLogger(ServedMethods.class.getName());

    private final ApplicationTransactions transactions;
    private final ObservedCalls observed;
    private final LockedCalls locked;
    private final List<ServedMethod> found = new ArrayList<>();
    private final Set<Method> asynchronous = new HashSet<>();
    private final List<TopicObserver> observers = new ArrayList<>();
    private final DefinitionErrors problems = new DefinitionErrors();
    private final DefinitionErrors mistakes = new DefinitionErrors();
    private final DeclaredQueues queues = new DeclaredQueues();
    private final DeclaredBindings bindings = new DeclaredBindings(queues);
    private final ScheduledMethods schedules;
    private final LeaderMethods leaders = new LeaderMethods();
    private final RunningMethods untilStop = new RunningMethods();
    private final List<TrackedRegistration<?>> bound = new ArrayList<>();
    private final IdentityHashMap<Object, Prerequisite> prerequisites = new IdentityHashMap<>();

    public ServedMethods(
            ApplicationTransactions transactions, ObservedCalls observed, LockedCalls locked) {
        this.locked = locked;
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
            int before = found.size();
            FunctionMethod.of(one, transactions, locked, problems).ifPresent(found::add);
            DeclaredSelector.check(one, problems, mistakes);
            SubscriberMethod.of(one, transactions, observed, problems).ifPresent(found::add);
            ConsumerMethod.of(one, queues, transactions, observed, problems).ifPresent(found::add);
            schedules.inspect(one, problems);
            if (found.size() > before
                    && (Demarcation.leavesThread(type, one.annotated())
                            || Demarcation.isAdmittedLater(type, one.annotated()))) {
                asynchronous.add(one.method());
            }
        }
    }

    /**
     * Collects and validates an observer method if it has {@link OnTopic}.
     *
     * @param name the readable name of the method
     */
    public void inspect(
            ObserverMethod<?> observer, String name, @Nullable Method method, MethodGuard guard) {
        TopicObserver.of(observer, name, method, guard)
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

    /** Notes the receivers that carried values would not reach. */
    public void addTo(CarrierChecks checks) {
        found.stream()
                .filter(one -> asynchronous.contains(one.signature().method()) && !one.isShared())
                .forEach(one -> checks.asynchronous(one.signature().method()));
        found.stream()
                .filter(
                        one ->
                                one instanceof ConsumerMethod consumer
                                        && consumer.input().batch().isPresent()
                                        && !one.isShared())
                .forEach(one -> checks.batch(one.signature().method()));
    }

    /** Returns the mistakes that only some editions refuse. */
    public List<String> mistakes() {
        return mistakes.texts();
    }

    /**
     * Completes the methods whose annotations refer to the configuration, and returns the errors.
     */
    public List<String> configure(Function<String, Optional<String>> configuration) {
        DefinitionErrors errors = new DefinitionErrors();
        found.addAll(schedules.configure(configuration, errors));
        return errors.texts();
    }

    /** Makes the declarations come before any message, also one of an early start-up method. */
    public void declare(Prerequisites all) {
        found.forEach(served -> prerequisites.put(served, served.addTo(all)));
        observers.forEach(
                observer ->
                        prerequisites.put(
                                observer,
                                all.addReceiver(
                                        observer.name(),
                                        Optional.empty(),
                                        List.of(observer.annotation().value()))));
        bound.addAll(bindings.addTo(all));
    }

    private Prerequisite prerequisite(Object method) {
        return Objects.requireNonNull(prerequisites.get(method));
    }

    /** Returns the transactions that MPREG may begin around the methods. */
    public List<ConsumerTransaction> consumerTransactions() {
        return found.stream().flatMap(method -> method.around().stream()).toList();
    }

    /** Returns the methods whose work moves between servers. Any function may be a step. */
    public List<Method> durable() {
        return Stream.concat(
                        found.stream()
                                .filter(
                                        one ->
                                                one instanceof FunctionMethod
                                                        || one.around().isPresent())
                                .map(one -> one.signature().method()),
                        leaders.beginnings().stream().map(BeanMethod::method))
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
    public void start(
            BeanManager manager, NodeTracker node, StartGate ejbs, Optional<MappingRules> rules) {
        if (!isEmpty()) {
            logStart(node.application().name());
        }
        RunningMethods early = stoppedBeforeEjbs(node, ejbs);
        early.calls.startsWith(ejbs::isStarting);
        untilStop.calls.startsWith(ejbs::isStarting);
        List<TrackedRegistration<?>> all = new ArrayList<>();
        if (node.application().settings().edition().has(EditionOption.DECLARED_RECEIVERS)) {
            // It ends with the client, so the node never sees these methods without it.
            all.add(
                    ReceiverAnnouncement.tracked(
                            node.application().identity(),
                            found,
                            node.receivers().durable(),
                            node.prerequisites().foreign()));
        }
        for (TopicObserver observer : observers) {
            Class<?> type = observer.observer().getBeanClass();
            RunningMethods running = ejbs.limits(type) ? early : untilStop;
            Receiver shown = node.receivers().add(Receiver.Kind.OBSERVER, observer.name());
            TrackedRegistration<?> tracked =
                    observer.tracked(
                                    ejbs.scopeFor(Set.of(StartupHold.TOPICS), type, manager),
                                    running.calls,
                                    node,
                                    shown)
                            .shownAs(shown);
            prerequisite(observer).metBy(shown, tracked);
            running.receivers.add(tracked);
            all.add(tracked);
        }
        List<TrackedRegistration<?>> persistent = new ArrayList<>();
        List<ConsumerCalls> consumers = new ArrayList<>();
        for (ServedMethod served : found) {
            Class<?> type = served.bean().getBeanClass();
            Method method = served.signature().method();
            // A consumer would use up attempts on the functions that have stopped.
            RunningMethods running =
                    served instanceof ConsumerMethod || ejbs.limits(type) ? early : untilStop;
            BeanInvoker invoker =
                    BeanInvoker.of(
                                    manager,
                                    served.bean(),
                                    method,
                                    ejbs.scopeFor(addresses(served), type, manager))
                            .orElseThrow();
            running.invokers.add(invoker);
            Receiver shown =
                    node.receivers().add(served.role().kind(), DefinitionErrors.name(method));
            served.shownAs(shown);
            if (served instanceof ConsumerMethod consumer) {
                ConsumerCalls calls = consumer.calls(invoker, running.calls, node, shown);
                consumer.input()
                        .batch()
                        .ifPresentOrElse(
                                batch ->
                                        addConsumer(
                                                early,
                                                List.of(calls),
                                                new BatchConsumer(calls, batch).tracked()),
                                () -> consumers.add(calls));
            } else if (served instanceof ServedMethod.Registered alone) {
                TrackedRegistration<?> tracked =
                        alone.tracked(invoker, running.calls, node, shown).shownAs(shown);
                prerequisite(served).metBy(shown, tracked);
                running.receivers.add(tracked);
                (served instanceof SubscriberMethod subscriber && subscriber.isPersistent()
                                ? persistent
                                : all)
                        .add(tracked);
            }
        }
        MethodConsumer.of(consumers, new Cases(rules, node.application().settings().edition()))
                .forEach(consumer -> addConsumer(early, consumer.methods(), consumer.tracked()));
        // Those that may wait for the cluster's registry come last, so that they delay no others.
        all.addAll(leaders.start(manager, ejbs, node.host(), node.receivers()));
        node.prerequisites().tryBindings(bound);
        all.addAll(bound);
        all.addAll(persistent);
        all.addAll(early.consumers);
        TrackedRegistration<?> announcement = schedules.tracked(node, definitions(node, rules));
        early.receivers.add(announcement);
        all.add(announcement);
        node.registerLater(all);
    }

    private void addConsumer(
            RunningMethods running, List<ConsumerCalls> methods, TrackedRegistration<?> tracked) {
        running.consumers.add(tracked);
        methods.forEach(one -> prerequisite(one.method()).metBy(one.receiver(), tracked));
    }

    /**
     * Returns the place of the methods that stop before the EJBs. If no method needs an EJB, all
     * stop with the application.
     */
    private RunningMethods stoppedBeforeEjbs(NodeTracker node, StartGate ejbs) {
        if (observers.stream().noneMatch(one -> ejbs.limits(one.observer().getBeanClass()))
                && found.stream().noneMatch(one -> ejbs.limits(one.bean().getBeanClass()))
                && leaders.beginnings().stream()
                        .noneMatch(one -> ejbs.limits(one.bean().getBeanClass()))) {
            return untilStop;
        }
        RunningMethods early = new RunningMethods();
        ejbs.beforeStop(() -> early.stop(node, this::stopLeaders));
        return early;
    }

    private Set<String> addresses(ServedMethod served) {
        if (served instanceof ConsumerMethod consumer) {
            String queue = consumer.annotation().queue();
            return addresses(
                    StartupHold.queue(queue),
                    bindings.all().stream().anyMatch(binding -> binding.queue().equals(queue)));
        }
        return served instanceof FunctionMethod function
                ? addresses(
                        StartupHold.function(function.annotation().value()),
                        function.annotation().topics().length > 0)
                : Set.of(StartupHold.TOPICS);
    }

    private static Set<String> addresses(String own, boolean hearsTopics) {
        return hearsTopics ? Set.of(own, StartupHold.TOPICS) : Set.of(own);
    }

    /** Returns the queues, bindings, regions and functions that the annotations declare. */
    private List<String> definitions(NodeTracker node, Optional<MappingRules> rules) {
        return Stream.of(
                        queues.names().stream().map(queue -> "queue " + queue),
                        bindings.definitions(),
                        Stream.of(DeclaredFunctions.entry(found, rules)),
                        DeclaredFunctions.exports(found, node.application().settings().edition()),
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

    /** Ends the methods that have not ended with the EJBs. */
    public void stop(NodeTracker node) {
        untilStop.stop(node, this::stopLeaders);
    }

    /* A leader releases its lock even over a connection, which the lock would outlast. */
    private void stopLeaders() {
        leaders.stop(RunningMethods.STOP_TIMEOUT);
    }
}
