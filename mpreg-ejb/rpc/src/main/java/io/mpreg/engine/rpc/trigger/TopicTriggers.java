package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.concurrent.RateLimit;
import io.mpreg.engine.declaration.DeclaredTopics;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import io.mpreg.engine.pubsub.spi.StandIns;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.history.ResultPublication;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.spi.TriggerTopics;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The node's topic triggers. The providers of a function share the messages of its topics, and each
 * message causes one call.
 *
 * <p>A plain publication reaches a provider through its subscription, and a guaranteed one through
 * the function's queue.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class TopicTriggers {

    private static final Logger LOG = System.getLogger(TopicTriggers.class.getName());

    final RpcHost host;
    final OpenRequests requests;
    private final ClientContext own;
    final Scheduler workers;
    private final RateLimit warnings;
    private final TriggerTopics topics;
    private final LongAdder lost = new LongAdder();
    private final LongAdder circles = new LongAdder();
    private volatile Optional<TriggersFor040> stored = Optional.empty();

    private volatile Optional<DeclaredTopics> declared = Optional.empty();

    /** The inlets in use by function, so that its providers keep one order. Guarded by itself. */
    private final Map<String, QueueInlet> inlets = new HashMap<>();

    /** The actions that close the open triggers. */
    private final Set<Runnable> open = ConcurrentHashMap.newKeySet();

    /**
     * Creates an empty set of triggers.
     *
     * @param own the node's own context
     */
    public TopicTriggers(
            RpcHost host, OpenRequests requests, TriggerTopics topics, ClientContext own) {
        this.topics = topics;
        this.own = own;
        this.host = host;
        this.workers =
                new Scheduler(host.platform().workers(), host.platform(), requests::isClosed);
        this.warnings = new RateLimit(Duration.ofMinutes(1), host.platform().clock()::nanos);
        this.requests = requests;
        requests.callerTopics().connect(this::client);
    }

    /** Reports each metric with its name. */
    public void gauges(BiConsumer<String, Supplier<? extends Number>> registry) {
        registry.accept("rpc.triggers.lost", lost::sum);
        registry.accept("rpc.triggers.circles", circles::sum);
        // A released name. No refused message is kept in memory.
        registry.accept("rpc.triggers.retryBytes", () -> 0L);
    }

    void countLost(int messages) {
        lost.add(messages);
    }

    CircleGuard guard(String function) {
        return new CircleGuard(host, function, topics.maxHops(), circles);
    }

    /** Follows the triggers of 0.4.0 in a registry, before the cluster starts. */
    public StandIns storeIn(Registry registry) {
        if (!topics.enabled()) {
            return topic -> Map.of();
        }
        TriggersFor040 kept = new TriggersFor040(this, registry);
        stored = Optional.of(kept);
        return kept;
    }

    /** Keeps the topics of declared functions from other applications, from now on. */
    public void follow(DeclaredTopics ofApplications) {
        declared = Optional.of(ofApplications);
    }

    /** Returns the part that a provider has in the queue of its function. */
    QueueShare share(FunctionQueue queue, FunctionSpec spec, Caller provider) {
        return new QueueShare(declared, queue, spec, provider);
    }

    /** Refuses a provider whose topics would displace those of an application that is away. */
    public void admit(FunctionSpec spec, Caller provider) {
        if (!spec.topics().isEmpty() && topics.enabled()) {
            queue(spec.name()).ifPresent(queue -> share(queue, spec, provider).admit());
        }
    }

    /** Stores a call for a publisher's node that knows no queue of the function. */
    CompletionStage<?> store(TriggerCall call, UnifiedMessage message) {
        FunctionQueue queue = queue(call.descriptor.name()).orElseThrow();
        synchronized (inlets) {
            inlets.values().removeIf(QueueInlet::isIdle);
            return inlets.computeIfAbsent(call.descriptor.name(), any -> call.inlet)
                    .add(queue, message);
        }
    }

    /** Returns the check that takes over the attempts which a provider must not run itself. */
    public Predicate<Attempt> diversion(FunctionSpec spec, boolean retries) {
        return retries && topics.enabled() && !storedPatterns(spec).isEmpty()
                ? new CallsFrom040(this, spec)::take
                : attempt -> false;
    }

    Optional<FunctionQueue> queue(String function) {
        return topics.queues().apply(function);
    }

    /**
     * Returns the patterns that a guaranteed publication can match. The node's events have no
     * guarantee.
     */
    static List<String> storedPatterns(FunctionSpec spec) {
        return spec.topics().stream()
                .filter(pattern -> !pattern.startsWith(TopicName.CONTROL_PREFIX))
                .toList();
    }

    void warnOfNoQueue(String function, MpregException why) {
        LOG.log(
                why.code() != ErrorCode.UNAVAILABLE && warnings.allows()
                        ? Level.WARNING
                        : Level.DEBUG,
                "the queue of function {0} is not ready, and the node tries again: {1}",
                function,
                LogText.of(why.toString()));
    }

    /**
     * Gives a new provider's function its queue at once, unless that would wait for the cluster. It
     * blocks.
     */
    public void bind(FunctionSpec spec, Caller provider) {
        List<String> patterns = storedPatterns(spec);
        if (patterns.isEmpty() || !topics.enabled()) {
            return;
        }
        try {
            queue(spec.name())
                    .filter(FunctionQueue::isCurrent)
                    .ifPresent(queue -> share(queue, spec, provider).bind(spec.publishTo()));
        } catch (MpregException e) {
            warnOfNoQueue(spec.name(), e);
        }
    }

    /** Creates the queue of a function unless it exists, or throws. It blocks. */
    public void declare(FunctionSpec spec) {
        List<String> patterns = storedPatterns(spec);
        if (!patterns.isEmpty() && topics.enabled()) {
            queue(spec.name())
                    .filter(queue -> !queue.exists())
                    .ifPresent(queue -> queue.bind(patterns, spec.publishTo()));
        }
    }

    /** Works like {@link #bind}, without blocking. */
    public CompletableFuture<?> bindAsync(FunctionSpec spec, Caller provider) {
        return spec.topics().isEmpty()
                ? CompletableFuture.completedFuture(true)
                : CompletableFuture.runAsync(() -> bind(spec, provider), workers);
    }

    /**
     * Subscribes a function to its topics, without blocking.
     *
     * @param owner the function's provider
     * @param retries whether a guaranteed message is tried again if the function fails
     * @return an action that closes the trigger
     */
    public Runnable open(FunctionDescriptor descriptor, ClientContext owner, boolean retries) {
        boolean subscribes = !descriptor.spec().topics().isEmpty();
        if (!subscribes && !hadTopics(descriptor.name())) {
            return () -> {};
        }
        if (!topics.enabled()) {
            return excluded(descriptor);
        }
        TriggerCall call = new TriggerCall(this, descriptor, owner.caller());
        TopicTrigger trigger = new TopicTrigger(this, call, retries);
        if (subscribes) {
            trigger.subscribed(subscribe(call, trigger));
        }
        QueueAttachment attachment = new QueueAttachment(this, call, retries);
        Runnable close =
                () -> {
                    attachment.close();
                    trigger.close();
                };
        open.add(close);
        workers.execute(attachment::round);
        return () -> {
            open.remove(close);
            close.run();
        };
    }

    private boolean hadTopics(String function) {
        return queue(function).filter(FunctionQueue::exists).isPresent()
                || stored.filter(kept -> kept.has(function)).isPresent();
    }

    private static Subscription subscribe(TriggerCall call, TopicTrigger trigger) {
        SubscriptionSpec spec =
                SubscriptionSpec.of(call.descriptor.spec().topics().toArray(String[]::new))
                        .group(
                                Permissions.functionGroup(call.descriptor.name()),
                                GroupChoice.LEAST_LOADED)
                        .onSlow(SlowConsumerPolicy.DROP_OLDEST);
        try {
            return call.topics().<Payload>subscribe(spec, Payload.class, trigger);
        } catch (MpregRequestException e) {
            throw MpregRequestException.field("topics", String.valueOf(e.getMessage()));
        }
    }

    /**
     * Registers a disabled interest, so that route explanations show why the function is not
     * called.
     */
    private Runnable excluded(FunctionDescriptor descriptor) {
        LOG.log(
                Level.WARNING,
                "function {0} is not called by its topics: mpreg.router.topic-rpc is off",
                descriptor.name());
        List<TopicPattern> patterns =
                descriptor.spec().topics().stream().map(TopicPattern::of).toList();
        Excluded interest = new Excluded(Permissions.functionGroup(descriptor.name()));
        patterns.forEach(pattern -> host.router().add(pattern, interest));
        return () -> patterns.forEach(pattern -> host.router().remove(pattern, interest));
    }

    /** The router entry of a disabled trigger. */
    private static final class Excluded implements Interest {

        private final String id;

        Excluded(String id) {
            this.id = id;
        }

        @Override
        public InterestKind kind() {
            return InterestKind.SUBSCRIPTION;
        }

        @Override
        public String id() {
            return id;
        }

        @Override
        public Optional<String> disabled() {
            return Optional.of("topics call no functions here (mpreg.router.topic-rpc)");
        }
    }

    /** Publishes the value that a durable call returned. */
    public CompletionStage<PublishReceipt> publish(
            ResultPublication publication, Payload value, String correlationId) {
        return client(publication.by()).publishAsync(publication.publication(value, correlationId));
    }

    TopicClient client(Caller caller) {
        return topics.clients().apply(context(caller));
    }

    /**
     * Creates a context for a caller that passes payloads unchanged and uses the node's threads.
     */
    ClientContext context(Caller caller) {
        return own.forCaller(caller);
    }

    /** Closes all triggers. */
    public void close() {
        open.forEach(Runnable::run);
        open.clear();
    }
}
