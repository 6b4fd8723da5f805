package io.mpreg.api.cdi.node;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.client.Receiver;
import io.mpreg.client.Receivers;
import io.mpreg.wire.transaction.EarlyDeclaration;
import io.mpreg.wire.transaction.RefusalKind;
import io.mpreg.wire.transaction.RowDelivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The declarations that an application's messages must not overtake, until a node has answered each
 * of them. A message first makes those that it needs, so one that the node cannot make now holds
 * back only its own messages. They are registered in the background too, which reports and repeats
 * those that fail.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Prerequisites implements Receivers.Channels {

    private static final System.Logger LOG = System.getLogger(Prerequisites.class.getName());

    /** The time for which rows wait for receivers that do not start. Startup code may await one. */
    static final Duration LONGEST_START = Duration.ofMinutes(1);

    /** The time after which a send into the outbox begins no further declaration. */
    private static final long SEND_BUDGET_MS = 3000;

    /** The details of the failure for a queue that exists, but has no owner now. */
    private static final List<String> OWNER_IS_AWAY = List.of("queue", "retryAfterMs");

    private final NodeTracker node;
    private final Queue<Prerequisite> pending = new ConcurrentLinkedQueue<>();
    private final MessageNeeds needs = new MessageNeeds();
    private final UnmadeDeclarations unmade;
    private final ForeignDeclarations foreign;

    Prerequisites(NodeTracker node) {
        this.node = node;
        this.unmade = new UnmadeDeclarations(node, needs);
        this.foreign = new ForeignDeclarations(node, needs);
    }

    public UnmadeDeclarations unmade() {
        return unmade;
    }

    public ForeignDeclarations foreign() {
        return foreign;
    }

    /** Adds a binding, with the settings for its queue if that may be created. */
    public void addBinding(
            Optional<QueueSpec> queue, QueueBinding binding, TrackedRegistration<?> declaration) {
        queue.map(EarlyDeclaration::of).ifPresent(node.early()::expect);
        unmade.addQueue(binding.queue(), queue);
        expect(binding, add(Prerequisite.of(EarlyDeclaration.of(binding), declaration)));
    }

    private void expect(QueueBinding binding, Prerequisite maker) {
        EarlyDeclaration declaration = EarlyDeclaration.of(binding);
        node.early().expect(declaration);
        needs.add(binding);
        unmade.add(declaration, maker);
    }

    /** Adds a consumer and its group, with the settings for its queue if that may be created. */
    public Prerequisite addConsumer(
            Optional<QueueSpec> queue, ConsumerSpec consumer, Receivers.Opener opener) {
        EarlyDeclaration group = EarlyDeclaration.of(consumer);
        // A node would create a missing queue for the group, also in the place of a stream.
        queue.ifPresent(
                spec -> {
                    node.early().expect(EarlyDeclaration.of(spec));
                    node.early().expect(group);
                });
        unmade.addQueue(consumer.queue(), queue);
        return add(addReceiver(group, client -> declareGroup(client, group, opener)).consumer());
    }

    private Prerequisite addReceiver(EarlyDeclaration receiver, Consumer<MpregClient> declare) {
        Prerequisite one =
                Prerequisite.of(
                        receiver,
                        TrackedRegistration.ofDeclaration(receiver.description(), declare));
        unmade.add(receiver, one);
        foreign.addOwn(receiver, one);
        return add(one);
    }

    private void declareGroup(MpregClient client, EarlyDeclaration group, Receivers.Opener opener) {
        try {
            opener.open(client.queues(), group.asGroup()).close();
        } catch (MpregUnavailableException e) {
            if (!isOwnerAway(e)) {
                throw e;
            }
            // A send may park meanwhile. The node knows without the owner whether the group exists.
            node.early().declareNow(client, group);
        }
    }

    static boolean isMissingStream(MpregException failure) {
        return failure.code() == ErrorCode.NOT_FOUND
                && "stream".equals(failure.details().get("kind"));
    }

    static boolean isOwnerAway(MpregUnavailableException failure) {
        return failure.details().keySet().containsAll(OWNER_IS_AWAY);
    }

    /** Adds a persistent name. */
    public Prerequisite addName(SubscriptionSpec persistent) {
        EarlyDeclaration name = EarlyDeclaration.of(persistent);
        node.early().expect(name);
        return addReceiver(name, client -> node.early().declareNow(client, name));
    }

    /** Adds a function, whose topics a node can collect before its registration. */
    public Prerequisite addFunction(String name, FunctionSpec spec) {
        Prerequisite one = addReceiver(name, Optional.of(spec.name()), List.copyOf(spec.topics()));
        if (!spec.topics().isEmpty()) {
            unmade.add(EarlyDeclaration.of(spec), one);
            foreign.addOwn(EarlyDeclaration.of(spec), one);
        }
        return one;
    }

    /**
     * Adds a declaration of startup code that its node has only stored. That node holds back the
     * rows for it, but another one would not.
     */
    void addStored(EarlyDeclaration declaration) {
        Prerequisite one = Prerequisite.of(declaration, null);
        one.settle();
        unmade.addStored(declaration);
        foreign.addOwn(declaration, one);
    }

    /** Adds a function or subscriber, which exists only by its registration. */
    public Prerequisite addReceiver(String name, Optional<String> function, List<String> patterns) {
        return add(
                new Prerequisite(
                        "the registration of " + name, Optional.empty(), function, patterns, null));
    }

    @Override
    public void readsQueue(
            Receiver channel,
            ConsumerSpec consumer,
            Optional<QueueBinding> binding,
            Receivers.Opener opener) {
        Prerequisite reader =
                addConsumer(Optional.of(QueueSpec.named(consumer.queue())), consumer, opener);
        reader.metBy(channel);
        binding.ifPresent(declared -> expect(declared, reader));
    }

    @Override
    public void readsTopics(Receiver channel, List<String> patterns) {
        addReceiver(channel.name(), Optional.empty(), patterns).metBy(channel);
    }

    Prerequisite add(Prerequisite one) {
        // A channel adds one for each subscriber, and the application may never send.
        pending.removeIf(Prerequisite::isMet);
        pending.add(one);
        return one;
    }

    /** Returns whether no message has anything to wait for. After the start that costs nothing. */
    public boolean areMet() {
        return pending.isEmpty();
    }

    private List<Prerequisite> unmet(Predicate<Prerequisite> needed) {
        pending.removeIf(Prerequisite::isMet);
        return pending.stream().filter(needed).toList();
    }

    /** Returns whether a message to a queue has yet to make a declaration. */
    boolean lacksFor(String queue) {
        return !areMet() && ofQueue(queue).stream().anyMatch(one -> one.durable || one.isUntried());
    }

    private List<Prerequisite> ofQueue(String queue) {
        return unmet(MessageNeeds.ofQueue(queue));
    }

    /** Makes the declarations of a queue, or throws if the node cannot take them now. */
    public void meetForQueue(String queue) {
        if (areMet()) {
            return;
        }
        for (Prerequisite one : ofQueue(queue)) {
            attemptForSender(one);
            // The message would create a plain queue in its place.
            MpregException missing = one.missingStream;
            if (missing != null) {
                throw missing;
            }
        }
    }

    /** Makes the declarations that hear a topic, or throws if the node cannot take them now. */
    public void meetForTopic(String topic) {
        if (!areMet()) {
            unmet(needs.ofTopic(topic)).forEach(this::attemptForSender);
            tryOtherGroups();
        }
    }

    /** Does the same for a publication. One without a guarantee must not wait for the cluster. */
    public void meetFor(Publication publication) {
        if (publication.guarantee() != Guarantee.FIRE_AND_FORGET) {
            meetForTopic(publication.topic());
        } else if (!areMet()) {
            unmet(one -> !one.durable && one.function.isEmpty() && one.hears(publication.topic()))
                    .stream()
                    .filter(Prerequisite::isUntried)
                    .forEach(this::tryQuietly);
        }
    }

    /** Does the same for the functions of a request, and for the target of its result. */
    public void meetFor(RpcRequest request) {
        if (!areMet()) {
            request.onEnd().flatMap(EndTarget::queue).ifPresent(this::meetForQueue);
            request.onEnd().flatMap(EndTarget::topic).ifPresent(this::meetForTopic);
            request.commands().forEach(command -> tryForFunction(command.function()));
        }
    }

    /** Works like {@link #meetForTopic}, but does not fail. */
    public void tryForTopic(String topic) {
        tryAll(needs.ofTopic(topic));
    }

    /** Registers the methods of a function. A failure leaves a call to other providers. */
    public void tryForFunction(String function) {
        if (!areMet()) {
            tryAll(MessageNeeds.ofFunction(function));
        }
    }

    /** Makes the declarations for an operation of a transaction without an outbox. */
    void meet(DeferredOperation operation) {
        if (operation instanceof DeferredOperation.Publish publish) {
            meetFor(publish.publication());
        } else if (operation instanceof DeferredOperation.SendVia) {
            meetForTopic(operation.target());
        } else if (operation instanceof DeferredOperation.Send) {
            meetForQueue(operation.target());
        } else if (operation instanceof DeferredOperation.Call) {
            MessageNeeds.request(operation).ifPresent(this::meetFor);
        }
    }

    /* A consumer needs the owner of its queue, but a send may park without that. */
    private void attemptForSender(Prerequisite one) {
        if (one.isConsumer()) {
            tryAll(one::equals);
        } else {
            attempt(one);
        }
    }

    /**
     * Tries the durable declarations of a message for the outbox, and returns whether the node may
     * check it now. That check would create a missing queue without its declared settings.
     *
     * @throws MpregUnavailableException if they take too long. The sender's transaction is open,
     *     and its row can carry the other declarations
     */
    public boolean allowCheck(DeferredOperation row) {
        List<Prerequisite> durable = durableOf(row);
        long began = node.application().threads().millis();
        for (Prerequisite one : durable) {
            tryAll(one::equals);
            if (node.application().threads().millis() - began >= SEND_BUDGET_MS) {
                throw MpregException.of(
                        ErrorCode.UNAVAILABLE, "the node is slow to make " + one.description);
            }
        }
        return row instanceof DeferredOperation.Publish
                || durable.stream().allMatch(Prerequisite::isMet);
    }

    /** Returns whether a message for the outbox has durable declarations that are not made. */
    public boolean precede(DeferredOperation row) {
        return !durableOf(row).isEmpty();
    }

    private List<Prerequisite> durableOf(DeferredOperation row) {
        return areMet() || isPlainPublication(row)
                ? List.of()
                : unmet(needs.of(row).and(one -> one.durable));
    }

    private static boolean isPlainPublication(DeferredOperation operation) {
        return operation instanceof DeferredOperation.Publish publish
                && publish.publication().guarantee() == Guarantee.FIRE_AND_FORGET;
    }

    /** Makes the bindings on this thread, if the node can take them now. */
    public void tryBindings(List<? extends TrackedRegistration<?>> declarations) {
        if (!declarations.isEmpty() && node.connectedClient().isPresent()) {
            tryAll(one -> declarations.stream().anyMatch(binding -> binding == one.registration));
        }
    }

    /*
     * Others may have bound a queue of the application to the topic. That is only possible, so
     * nothing waits for such a group. Before the start, its queue is left to the startup code.
     */
    private void tryOtherGroups() {
        tryAll(
                one ->
                        one.durable
                                && one.queue.isPresent()
                                && one.hasReceiver()
                                && one.missingStream == null);
    }

    /* After one failure, each further attempt would wait just as long for the node. */
    private void tryAll(Predicate<Prerequisite> chosen) {
        for (Prerequisite one : unmet(chosen)) {
            if (!isStalled()) {
                tryQuietly(one);
            }
        }
    }

    private boolean isStalled() {
        return pending.stream().anyMatch(one -> one.postponement != null);
    }

    /**
     * Makes the declarations of an outbox's row, and returns the reason why the row has to wait.
     * After a failure the attempts go on in the background, so that other rows are not delayed.
     */
    public Optional<MpregException> obstacle(
            DeferredOperation row, List<CarriedDeclaration> carried) {
        List<Prerequisite> missing = new ArrayList<>();
        for (Prerequisite one : unmet(needs.of(row))) {
            if (!one.isConsumer() || needs.missesAbsent(one, row)) {
                tryForRow(one, isStalled());
                if (!one.isMet() && !hasWaitedTooLong(one)) {
                    missing.add(one);
                }
            }
        }
        boolean stalled = isStalled();
        for (CarriedDeclaration declaration : carried) {
            Prerequisite one = foreign.of(declaration);
            if (!one.isMet()) {
                tryForRow(one, stalled || one.postponement != null || one.missingStream != null);
                stalled |= one.postponement != null;
            }
            if (!one.isMet() && !declaration.optional() && !passesMissingStream(row, one)) {
                missing.add(one);
            }
        }
        if (missing.isEmpty() && MessageNeeds.isByTopic(row)) {
            tryOtherGroups();
        }
        return missing.stream().findFirst().map(Prerequisites::refusal);
    }

    private static boolean passesMissingStream(DeferredOperation row, Prerequisite one) {
        return one.missingStream != null
                && MessageNeeds.queue(row)
                        .filter(queue -> MessageNeeds.ofQueue(queue).test(one))
                        .isEmpty();
    }

    private void tryForRow(Prerequisite one, boolean mayBlock) {
        if (mayBlock) {
            retryInBackground(one);
        } else {
            tryQuietly(one);
        }
    }

    /* Only a node that cannot make it leaves the row to other servers. */
    private static MpregException refusal(Prerequisite missing) {
        String reason = "the application has yet to make " + missing.description;
        MpregException stream = missing.missingStream;
        if (stream != null) {
            return RowDelivery.tooEarly(reason + ": " + TrackedRegistrations.describe(stream));
        }
        String cause = missing.postponement;
        return cause == null
                ? RowDelivery.tooEarly(reason)
                : MpregException.of(ErrorCode.UNAVAILABLE, reason + cause);
    }

    private void retryInBackground(Prerequisite one) {
        if (one.retrying.compareAndSet(false, true)) {
            node.executeSoon(
                    () -> {
                        try {
                            tryQuietly(one);
                        } finally {
                            one.retrying.set(false);
                        }
                    });
        }
    }

    private boolean hasWaitedTooLong(Prerequisite one) {
        if (one.registration != null) {
            return false;
        }
        long now = node.application().threads().millis();
        if (now - one.waitingSince.accumulateAndGet(now, Math::min) < LONGEST_START.toMillis()) {
            return false;
        }
        one.settle();
        LOG.log(
                System.Logger.Level.WARNING,
                "the outbox has waited {0} s for {1}, and sends its rows without it. Startup code that waits for its own message should be an observer of Startup",
                LONGEST_START.toSeconds(),
                one.description);
        return true;
    }

    private void tryQuietly(Prerequisite one) {
        try {
            attempt(one);
        } catch (MpregException e) {
            LOG.log(System.Logger.Level.DEBUG, one.description + " has to wait for the node", e);
        }
    }

    /* A receiver is left as it is before the application's start, and while another thread registers it. */
    private void attempt(Prerequisite one) {
        TrackedRegistration<?> tracked = one.registration;
        if (tracked == null) {
            Runnable open = one.opening;
            if (open != null) {
                node.attachOwn();
                open.run();
                one.opening = null;
            }
            return;
        }
        try {
            if (one.durable) {
                node.place(tracked);
                one.missingStream = null;
            } else {
                node.host()
                        .register(
                                tracked.description(),
                                () -> tracked.unlessBusy(() -> node.place(tracked)));
            }
        } catch (MpregException refusal) {
            if (RefusalKind.isAbsence(refusal)) {
                one.postponement = ": " + TrackedRegistrations.describe(refusal);
                throw refusal;
            }
            // The receiver's registration reports it. Only a missing stream stops any message.
            boolean lacksStream = one.durable && isMissingStream(refusal);
            one.missingStream = lacksStream ? refusal : null;
            one.postponement = null;
            if (!lacksStream) {
                one.settle();
            }
        }
    }
}
