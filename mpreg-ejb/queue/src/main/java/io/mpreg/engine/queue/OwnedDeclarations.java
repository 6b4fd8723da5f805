package io.mpreg.engine.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.declaration.DeclarationClient;
import io.mpreg.api.declaration.DurableReceiver;
import io.mpreg.engine.declaration.DeclaredReceivers;
import io.mpreg.engine.declaration.ReceiverKeys;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.topic.QueueKind;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The receivers that code declares one by one. Each declaration is a claim of its caller's owner in
 * {@link DeclaredReceivers}, and needs the right to be that receiver. A receiver must exist,
 * because {@link Orphans} forgets the claims on missing ones.
 *
 * <p><b>Threads.</b> Thread-safe. A change blocks for the registry.
 */
public final class OwnedDeclarations {

    /** The owner of an operator's claim on the name or function of another, who owns nothing. */
    private static final String NOBODY = "";

    /** A declaration as a backup stores it beside its queue. */
    public record Saved(String group, String owner) {}

    private record Claim(String receiver, String owner) {}

    private final QueuePlacement placement;
    private final QueueCatalog catalog;
    private final DeclaredReceivers declared;
    private final Function<QueueSubscription, String> keyOfName;

    OwnedDeclarations(
            QueuePlacement placement,
            DeclaredReceivers declared,
            Function<QueueSubscription, String> keyOfName) {
        this.placement = placement;
        this.catalog = new QueueCatalog(placement);
        this.declared = declared;
        this.keyOfName = keyOfName;
    }

    /** Returns the declarations of one client. */
    public DeclarationClient client(ClientContext context) {
        return new DeclarationClient() {
            @Override
            public void declare(DurableReceiver receiver) {
                Claim claim = authorized(context, receiver);
                if (prepare(receiver, claim.receiver)) {
                    declared.claim(claim.receiver, claim.owner);
                }
            }

            @Override
            public boolean remove(DurableReceiver receiver) {
                Claim claim = authorized(context, receiver);
                return declared.release(claim.receiver, claim.owner);
            }
        };
    }

    private Claim authorized(ClientContext context, DurableReceiver receiver) {
        Permissions by = context.permissions();
        String name = receiver.name();
        String owner = context.caller().owner();
        return switch (receiver.kind()) {
            case GROUP -> {
                QueueArguments.check(name);
                ClientConsumers.checkGroup(receiver.group());
                if (QueueKind.of(name).isSubscription()) {
                    by.authorize(Action.ADMINISTER, name);
                    yield new Claim(key(find(name), receiver.group()), NOBODY);
                }
                context.gate().admitQueue(context.caller(), name);
                by.authorizeRead(Action.CONSUME, name);
                yield new Claim(ReceiverKeys.ofGroup(name, receiver.group()), owner);
            }
            case NAME -> {
                if (!by.allowsAny(Action.SUBSCRIBE)) {
                    throw by.deny(Action.SUBSCRIBE, name, "only a subscriber declares a name");
                }
                yield new Claim(ReceiverKeys.ofName(owner, name), owner);
            }
            case FUNCTION -> {
                by.authorize(Action.REGISTER, name);
                if (!CallRights.mayDeclare(by, name)) {
                    CallRights.authorizeProvider(by, name);
                }
                yield new Claim(ReceiverKeys.ofName(QueueSubscription.FUNCTION, name), owner);
            }
        };
    }

    /** Makes sure that a receiver exists, and returns whether it needs a claim. */
    private boolean prepare(DurableReceiver receiver, String key) {
        if (receiver.kind() != DurableReceiver.Kind.GROUP) {
            requireName(receiver, key);
            return true;
        }
        StoredQueue queue = find(receiver.name());
        // A new group of a stream would lose the position that its first consumer asks for.
        if (queue.settings().isStream()) {
            return false;
        }
        if (queue.subscription().isEmpty() && !queue.groupNames().contains(receiver.group())) {
            catalog.addGroup(queue.name(), receiver.group());
        }
        return true;
    }

    private void requireName(DurableReceiver receiver, String key) {
        if (placement
                .names()
                .flatMap(queue -> placement.subscription(queue).stream())
                .map(keyOfName)
                .noneMatch(key::equals)) {
            // A node that is not current cannot tell, and says so.
            placement.awaitKnown(QueueSubscription.QUEUES + "any");
            throw MpregRequestException.notFound(
                    receiver.kind() == DurableReceiver.Kind.NAME
                            ? "persistent name"
                            : "function by topic",
                    receiver.name());
        }
    }

    private StoredQueue find(String queue) {
        placement.awaitCreation(queue);
        return catalog.find(queue)
                .orElseThrow(() -> MpregRequestException.notFound("queue", queue));
    }

    private String key(StoredQueue queue, String group) {
        if (queue.subscription().isPresent() && !group.isEmpty()) {
            throw MpregRequestException.field(
                    "group", "the queue of a persistent name or function has none");
        }
        return queue.subscription()
                .map(keyOfName)
                .orElseGet(() -> ReceiverKeys.ofGroup(queue.name(), group));
    }

    /** Returns the declarations of the receivers of a queue. */
    public List<Saved> save(StoredQueue queue) {
        return (queue.subscription().isPresent() ? Stream.of("") : queue.groupNames().stream())
                .flatMap(
                        group ->
                                declared.owners(key(queue, group)).stream()
                                        .map(owner -> new Saved(group, owner)))
                .toList();
    }

    /** Adds a declaration of {@link #save} to a restored queue. */
    public void restore(String queue, Saved saved) {
        declared.claim(key(find(queue), saved.group), saved.owner);
    }
}
