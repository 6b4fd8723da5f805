package io.mpreg.api.cdi.node;

import io.mpreg.api.MpregException;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.transaction.EarlyDeclaration;
import io.mpreg.wire.transaction.EarlyDeclaration.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The durable declarations of an application that its cluster is not known to have, for the rows of
 * its outbox that {@linkplain CarriedDeclaration carry} them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class UnmadeDeclarations {
    private static final System.Logger LOG = System.getLogger(Prerequisites.class.getName());

    /**
     * A declaration.
     *
     * @param subject tells which rows need it
     * @param maker is met when the node has answered it; empty for one of startup code
     */
    private record Entry(
            EarlyDeclaration declaration, Prerequisite subject, Optional<Prerequisite> maker) {}

    private final NodeTracker node;
    private final MessageNeeds needs;
    private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean reviewing = new AtomicBoolean();

    /** The declared settings by queue; empty for a stream that others define. */
    private final Map<String, Optional<QueueSpec>> creations = new ConcurrentHashMap<>();

    UnmadeDeclarations(NodeTracker node, MessageNeeds needs) {
        this.node = node;
        this.needs = needs;
    }

    void addQueue(String queue, Optional<QueueSpec> creation) {
        creations.putIfAbsent(queue, creation);
    }

    /** Adds the declaration of an annotation or a channel. */
    void add(EarlyDeclaration declaration, Prerequisite maker) {
        add(declaration, Optional.of(maker));
    }

    /** Adds a declaration of startup code that the node has only stored. */
    void addStored(EarlyDeclaration declaration) {
        if (declaration.kind() == Kind.QUEUE) {
            creations.put(declaration.asQueue().name(), Optional.of(declaration.asQueue()));
        } else if (declaration.kind() == Kind.BINDING) {
            needs.add(declaration.asBinding());
        }
        add(declaration, Optional.empty());
    }

    /* A channel adds one for each subscriber. */
    private void add(EarlyDeclaration declaration, Optional<Prerequisite> maker) {
        if (entries.stream().noneMatch(one -> one.declaration.equals(declaration))) {
            entries.add(new Entry(declaration, Prerequisite.of(declaration, null), maker));
        }
    }

    /** Returns those that a row has to carry. After the start that costs nothing. */
    public List<CarriedDeclaration> carriedBy(DeferredOperation row) {
        if (entries.isEmpty()) {
            return List.of();
        }
        Predicate<Prerequisite> needed = needs.of(row);
        return entries.stream()
                .flatMap(one -> carried(one, row, needed.test(one.subject)))
                .toList();
    }

    private Stream<CarriedDeclaration> carried(Entry one, DeferredOperation row, boolean needed) {
        EarlyDeclaration declaration = one.declaration;
        boolean claimed =
                one.maker.isPresent()
                        && node.application()
                                .settings()
                                .edition()
                                .has(EditionOption.DECLARED_RECEIVERS);
        if (needed) {
            Optional<EarlyDeclaration> queue = declaration.queue().flatMap(this::creation);
            return Stream.of(new CarriedDeclaration(declaration, queue, false, claimed));
        }
        // Others may have bound its queue to the topic.
        return declaration.kind() == Kind.GROUP && MessageNeeds.isByTopic(row)
                ? Stream.of(new CarriedDeclaration(declaration, Optional.empty(), true, claimed))
                : Stream.empty();
    }

    private Optional<EarlyDeclaration> creation(String queue) {
        return creations
                .getOrDefault(queue, Optional.of(QueueSpec.named(queue)))
                .map(EarlyDeclaration::of);
    }

    /** Forgets those that the cluster has by now. It asks the node in the background. */
    public void review() {
        if (entries.stream().anyMatch(UnmadeDeclarations::isAnswered)
                && reviewing.compareAndSet(false, true)) {
            node.executeSoon(
                    () -> {
                        try {
                            entries.removeIf(this::isMade);
                        } catch (MpregException e) {
                            LOG.log(System.Logger.Level.DEBUG, "rows keep their declarations", e);
                        } finally {
                            reviewing.set(false);
                        }
                    });
        }
    }

    private static boolean isAnswered(Entry one) {
        return one.maker.map(Prerequisite::isMet).orElse(true);
    }

    private boolean isMade(Entry one) {
        return isAnswered(one) && node.early().isInForce() && confirm(one);
    }

    /* A node that is cut off registers a function or subscriber without the cluster. */
    private boolean confirm(Entry one) {
        Kind kind = one.declaration.kind();
        if (one.maker.isEmpty() || (kind != Kind.FUNCTION && kind != Kind.NAME)) {
            return true;
        }
        try {
            node.early().declareNow(node.attachOwn().client(), one.declaration);
            return node.early().isInForce();
        } catch (MpregException e) {
            // Any other relay would be refused too.
            return !ForeignDeclarations.mayPass(e);
        }
    }
}
