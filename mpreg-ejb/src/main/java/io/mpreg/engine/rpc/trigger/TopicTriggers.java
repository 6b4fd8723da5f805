package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.rpc.durable.DurableCalls;
import io.mpreg.engine.rpc.durable.ResultPublication;
import io.mpreg.engine.rpc.provider.FunctionOffer;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.RpcHost;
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
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets topics call functions: the providers of a function share the messages of its topics, each of
 * which is one call.
 *
 * <p>When the last provider of a function has gone, the node goes on to take messages with a
 * guarantee for a while: their calls are kept, and run when there is a provider again.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class TopicTriggers {

    /** How long messages are taken for a function that nobody provides. */
    static final Duration MAX_ABSENCE = Duration.ofMinutes(5);

    private static final Logger LOG = System.getLogger(TopicTriggers.class.getName());
    private static final int MAX_NAME_LENGTH = 200;

    private final RpcHost host;
    private final OpenRequests requests;
    private final Supplier<DurableCalls> durable;
    private final ClientContext own;
    private volatile @Nullable Function<ClientContext, TopicClient> topics;
    private volatile boolean enabled;
    // Guarded by this.
    private final Map<String, Set<TopicTrigger>> feeds = new HashMap<>();
    private final Map<String, Absent> absent = new HashMap<>();
    private boolean closed;

    /**
     * The last provider of a function, which has gone.
     *
     * @param end when messages are not taken any more
     */
    private record Absent(TopicTrigger feed, Timers.Timer end) {

        void close() {
            end.cancel();
            feed.close();
        }
    }

    /**
     * @param own the context of the node itself
     */
    public TopicTriggers(
            RpcHost host,
            OpenRequests requests,
            Supplier<DurableCalls> durable,
            ClientContext own) {
        this.own = own;
        this.host = host;
        this.requests = requests;
        this.durable = durable;
    }

    /**
     * @param clients the node's pub/sub for a client of it
     * @param on whether topics call functions at all
     */
    public void from(Function<ClientContext, TopicClient> clients, boolean on) {
        topics = clients;
        enabled = on;
    }

    RpcHost host() {
        return host;
    }

    OpenRequests requests() {
        return requests;
    }

    DurableCalls durable() {
        return durable.get();
    }

    /**
     * Lets the topics of a function call it.
     *
     * @param owner who provides it
     * @return ends that
     */
    public Runnable open(FunctionOffer offer, ClientContext owner) {
        List<String> patterns = offer.spec().topics();
        if (patterns.isEmpty()) {
            return () -> {};
        }
        if (!enabled && topics != null) {
            return excluded(offer);
        }
        TopicClient client = client(owner.caller());
        TopicTrigger feed = new TopicTrigger(this, offer, owner.caller(), client);
        SubscriptionSpec spec =
                SubscriptionSpec.of(patterns.toArray(String[]::new))
                        .group(name(offer), GroupChoice.LEAST_LOADED);
        try {
            feed.subscribed(client.<Payload>subscribe(spec, Payload.class, feed));
        } catch (MpregRequestException e) {
            throw MpregRequestException.field("topics", String.valueOf(e.getMessage()));
        }
        Absent before;
        synchronized (this) {
            feeds.computeIfAbsent(offer.name(), name -> new HashSet<>()).add(feed);
            before = absent.remove(offer.name());
        }
        if (before != null) {
            before.close();
        }
        return () -> close(feed);
    }

    /** Files the function where its topics would call it, so that explanations say why not. */
    private Runnable excluded(FunctionOffer offer) {
        LOG.log(
                Level.WARNING,
                "function {0} is not called by its topics: mpreg.router.topic-rpc is off",
                offer.name());
        List<TopicPattern> patterns = offer.spec().topics().stream().map(TopicPattern::of).toList();
        Excluded interest = new Excluded(name(offer));
        patterns.forEach(pattern -> host.router().add(pattern, interest));
        return () -> patterns.forEach(pattern -> host.router().remove(pattern, interest));
    }

    /** A function whose topics do not call it. */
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

    private void close(TopicTrigger feed) {
        String function = feed.offer().name();
        synchronized (this) {
            Set<TopicTrigger> all = feeds.getOrDefault(function, new HashSet<>());
            all.remove(feed);
            if (all.isEmpty() && !closed) {
                feeds.remove(function);
                feed.absent();
                absent.put(function, new Absent(feed, later(() -> over(feed))));
                return;
            }
        }
        feed.close();
    }

    private Timers.Timer later(Runnable action) {
        return host.platform()
                .timers()
                .schedule(MAX_ABSENCE, () -> host.platform().workers().execute(action));
    }

    private void over(TopicTrigger feed) {
        synchronized (this) {
            absent.values().removeIf(gone -> gone.feed() == feed);
        }
        feed.close();
    }

    /** The name that explanations show. */
    private static String name(FunctionOffer offer) {
        String name = offer.name();
        return "function "
                + (name.length() <= MAX_NAME_LENGTH
                        ? name
                        : name.substring(0, MAX_NAME_LENGTH) + "#" + name.hashCode());
    }

    /** Publishes what a kept call has returned. */
    public CompletionStage<PublishReceipt> publish(
            ResultPublication onward, Payload value, String correlationId) {
        return client(onward.by()).publishAsync(onward.publication(value, correlationId));
    }

    private TopicClient client(Caller caller) {
        Function<ClientContext, TopicClient> known = topics;
        if (known == null) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "this node has no topics that could call functions");
        }
        return known.apply(context(caller));
    }

    /** On behalf of somebody, with payloads as they are, on threads of the node. */
    ClientContext context(Caller caller) {
        return new ClientContext(caller, own.codec(), own.gate(), own.callbacks());
    }

    /** Takes no messages any more. */
    public void close() {
        List<TopicTrigger> left = new ArrayList<>();
        List<Absent> gone;
        synchronized (this) {
            closed = true;
            feeds.values().forEach(left::addAll);
            feeds.clear();
            gone = List.copyOf(absent.values());
            absent.clear();
        }
        left.forEach(TopicTrigger::close);
        gone.forEach(Absent::close);
    }
}
