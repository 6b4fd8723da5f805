package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.pubsub.spi.StandIns;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.rpc.durable.KeptCalls;
import io.mpreg.engine.rpc.history.ResultPublication;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.spi.TriggerTopics;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.topic.TopicPattern;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The node's topic triggers. The providers of a function share the messages of its topics, and each
 * message causes one call.
 *
 * <p>After the last provider leaves, messages with a guarantee are still accepted for a while.
 * Their calls are stored and run when a provider returns.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class TopicTriggers {

    /** The period during which messages are accepted for a function without providers. */
    static final Duration MAX_ABSENCE = Duration.ofMinutes(5);

    private static final Logger LOG = System.getLogger(TopicTriggers.class.getName());
    private static final int MAX_NAME_LENGTH = 200;

    final RpcHost host;
    final OpenRequests requests;
    private final Supplier<KeptCalls> durable;
    private final ClientContext own;
    final RetryMemory retries;
    private final TriggerTopics topics;
    private final LongAdder lost = new LongAdder();
    private final LongAdder circles = new LongAdder();
    private volatile Predicate<String> providedElsewhere = function -> false;
    private volatile Optional<StoredTriggers> stored = Optional.empty();

    // Guarded by this.
    private final Map<String, Set<TopicTrigger>> triggers = new HashMap<>();
    private final Map<String, Absent> absent = new HashMap<>();
    private boolean closed;

    /**
     * The trigger of a function whose last provider has left.
     *
     * @param end the timer that closes the trigger
     */
    private record Absent(TopicTrigger trigger, Timers.Timer end) {

        void close() {
            end.cancel();
            trigger.close();
        }
    }

    /**
     * Creates an empty set of triggers.
     *
     * @param own the node's own context
     */
    public TopicTriggers(
            RpcHost host,
            OpenRequests requests,
            Supplier<KeptCalls> durable,
            TriggerTopics topics,
            ClientContext own) {
        this.topics = topics;
        this.own = own;
        this.host = host;
        this.retries = new RetryMemory(host.requestMemory(), host.memory().limit());
        this.requests = requests;
        this.durable = durable;
        requests.callerTopics().connect(this::client);
    }

    /** Reports each metric with its name. */
    public void gauges(BiConsumer<String, Supplier<? extends Number>> registry) {
        registry.accept("rpc.triggers.lost", lost::sum);
        registry.accept("rpc.triggers.circles", circles::sum);
        registry.accept("rpc.triggers.retryBytes", retries::bytes);
    }

    void countLost(int messages) {
        lost.add(messages);
    }

    CircleGuard guard(String function) {
        return new CircleGuard(host, function, topics.maxHops(), circles);
    }

    /**
     * Sets the test for functions that another node provides. Their messages are left to that node.
     */
    public void yieldTo(Predicate<String> elsewhere) {
        providedElsewhere = elsewhere;
    }

    /** Stops taking messages for an absent function that another node now provides. */
    public void appearedElsewhere(String function) {
        Absent gone;
        synchronized (this) {
            gone = absent.get(function);
        }
        if (gone != null) {
            host.platform().workers().execute(() -> over(gone.trigger()));
        }
    }

    /** Keeps the triggers in a registry, before the cluster starts. */
    public StandIns storeIn(Registry registry, Optional<Standing> standing) {
        if (!topics.enabled()) {
            return topic -> Map.of();
        }
        StoredTriggers kept = new StoredTriggers(this, registry, standing);
        stored = Optional.of(kept);
        return kept;
    }

    TopicTrigger create(FunctionDescriptor descriptor, Caller provider) {
        return new TopicTrigger(this, descriptor, provider, client(provider));
    }

    synchronized Optional<TopicTrigger> live(String function) {
        return triggers.getOrDefault(function, Set.of()).stream().findAny();
    }

    boolean isProvided(String function) {
        return live(function).isPresent() || providedElsewhere.test(function);
    }

    KeptCalls durable() {
        return durable.get();
    }

    /**
     * Subscribes a function to its topics.
     *
     * @param owner the function's provider
     * @return an action that closes the trigger
     */
    public Runnable open(FunctionDescriptor descriptor, ClientContext owner) {
        List<String> patterns = descriptor.spec().topics();
        if (patterns.isEmpty()) {
            stored.ifPresent(kept -> kept.registered(descriptor.spec(), owner.caller()));
            return () -> {};
        }
        if (!topics.enabled()) {
            return excluded(descriptor);
        }
        TopicClient client = client(owner.caller());
        TopicTrigger trigger = new TopicTrigger(this, descriptor, owner.caller(), client);
        SubscriptionSpec spec =
                SubscriptionSpec.of(patterns.toArray(String[]::new))
                        .group(name(descriptor), GroupChoice.LEAST_LOADED)
                        .onSlow(SlowConsumerPolicy.DROP_OLDEST);
        try {
            trigger.subscribed(client.<Payload>subscribe(spec, Payload.class, trigger));
        } catch (MpregRequestException e) {
            throw MpregRequestException.field("topics", String.valueOf(e.getMessage()));
        }
        Absent before;
        synchronized (this) {
            triggers.computeIfAbsent(descriptor.name(), name -> new HashSet<>()).add(trigger);
            before = absent.remove(descriptor.name());
        }
        if (before != null) {
            before.close();
        }
        stored.ifPresent(kept -> kept.registered(descriptor.spec(), owner.caller()));
        return () -> close(trigger);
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
        Excluded interest = new Excluded(name(descriptor));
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

    private void close(TopicTrigger trigger) {
        String function = trigger.descriptor().name();
        boolean last;
        synchronized (this) {
            Set<TopicTrigger> all = triggers.getOrDefault(function, new HashSet<>());
            all.remove(trigger);
            last = all.isEmpty() && !closed;
            if (last) {
                triggers.remove(function);
                trigger.absent();
                absent.put(function, new Absent(trigger, later(() -> expire(trigger))));
            }
        }
        if (!last || providedElsewhere.test(function)) {
            over(trigger);
        }
    }

    private Timers.Timer later(Runnable action) {
        return host.platform()
                .timers()
                .schedule(MAX_ABSENCE, () -> host.platform().workers().execute(action));
    }

    private void expire(TopicTrigger trigger) {
        over(trigger);
        stored.ifPresent(kept -> kept.expire(trigger.descriptor().name()));
    }

    private void over(TopicTrigger trigger) {
        synchronized (this) {
            Absent gone = absent.get(trigger.descriptor().name());
            if (gone != null && gone.trigger() == trigger) {
                absent.remove(trigger.descriptor().name());
                gone.end().cancel();
            }
        }
        trigger.close();
    }

    /** Returns the group name, which route explanations show. */
    static String name(FunctionDescriptor descriptor) {
        String name = descriptor.name();
        return Permissions.FUNCTION_GROUP
                + (name.length() <= MAX_NAME_LENGTH
                        ? name
                        : name.substring(0, MAX_NAME_LENGTH) + "#" + name.hashCode());
    }

    /** Publishes the value that a durable call returned. */
    public CompletionStage<PublishReceipt> publish(
            ResultPublication publication, Payload value, String correlationId) {
        return client(publication.by()).publishAsync(publication.publication(value, correlationId));
    }

    private TopicClient client(Caller caller) {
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
        List<TopicTrigger> left = new ArrayList<>();
        List<Absent> gone;
        synchronized (this) {
            closed = true;
            triggers.values().forEach(left::addAll);
            triggers.clear();
            gone = List.copyOf(absent.values());
            absent.clear();
        }
        left.forEach(TopicTrigger::close);
        gone.forEach(Absent::close);
    }
}
