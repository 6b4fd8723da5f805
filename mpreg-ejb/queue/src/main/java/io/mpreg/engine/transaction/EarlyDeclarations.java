package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.EarlyDeclaration;
import io.mpreg.wire.transaction.RefusalKind;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Makes stored {@linkplain EarlyDeclaration declarations} with the rights of their senders. Their
 * calls have long returned, so those that wait or are refused become alerts.
 *
 * <p><b>Threads.</b> Thread-safe. Making one may block.
 */
final class EarlyDeclarations {
    private static final Logger LOG = System.getLogger(EarlyDeclarations.class.getName());
    private static final int MAX_TROUBLES = 20;
    private static final Duration SHOWN = Duration.ofHours(1);

    private final QueueEngine queues;
    private final OperationTargets targets;
    private final Clock clock;

    /** By application and declaration; guarded by this. */
    private final Map<String, Trouble> troubles = RecentMap.lastAdded(MAX_TROUBLES);

    private record Trouble(String reason, long nanos) {}

    EarlyDeclarations(QueueEngine queues, OperationTargets targets, Clock clock) {
        this.queues = queues;
        this.targets = targets;
        this.clock = clock;
    }

    /**
     * Refuses a malformed declaration. Unless the node is joining, it is made at once, so that its
     * sender gets any refusal.
     */
    void admit(ClientContext sender, EarlyDeclaration declaration, boolean joining) {
        String description = declaration.description();
        if (sender.permissions().isPage()) {
            throw sender.permissions()
                    .deny(Action.ADMINISTER, description, "a public page declares nothing");
        }
        declaration.queue().ifPresent(NameGrammar::checkQueue);
        if (!joining) {
            apply(sender, declaration);
        }
    }

    private void apply(ClientContext sender, EarlyDeclaration declaration) {
        switch (declaration.kind()) {
            case QUEUE -> queues.client(sender).create(declaration.asQueue());
            case BINDING -> queues.client(sender).bind(declaration.asBinding());
            case GROUP -> addGroup(sender, declaration.asGroup());
            case NAME -> targets.declare(sender, declaration.asName());
            case FUNCTION -> targets.declare(sender, declaration.asFunction());
        }
    }

    /** Returns false if the declaration has to wait; true if it is made, or refused for good. */
    boolean make(ClientContext sender, EarlyDeclaration declaration) {
        String subject = sender.caller().application() + "/" + declaration.description();
        try {
            apply(sender, declaration);
            forget(subject);
            return true;
        } catch (MpregException e) {
            String reason = e.code().id() + " " + e.getMessage();
            if (RefusalKind.isTransient(e) && e.code() != ErrorCode.LIMIT_REACHED) {
                note(subject, "waiting, with the messages behind it: " + reason);
                return false;
            }
            LOG.log(
                    Logger.Level.ERROR,
                    "{0} is refused by the node: {1}",
                    LogText.of(subject),
                    LogText.message(reason));
            note(subject, "refused: " + reason);
            return true;
        }
    }

    private void addGroup(ClientContext sender, ConsumerSpec group) {
        if (!queues.catalog().hasGroup(group.queue(), group.group().orElse(""))) {
            queues.client(sender).openPull(group, Payload.class).close();
        }
    }

    private synchronized void note(String subject, String reason) {
        troubles.put(subject, new Trouble(reason, clock.nanos()));
    }

    private synchronized void forget(String subject) {
        troubles.remove(subject);
    }

    /** Returns the declarations that wait or were recently refused, each with its reason. */
    synchronized Map<String, String> troubles() {
        troubles.values().removeIf(one -> clock.nanos() - one.nanos > SHOWN.toNanos());
        return troubles.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().reason));
    }
}
