package io.mpreg.engine.queue.definition;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A queue as the registry defines it.
 *
 * @param groups the names of its consumer groups
 * @param inheriting the groups that have come from another queue of this name, and do not have the
 *     waiting messages yet
 * @param bindings one for each pattern
 * @param maker the user or application that made it; empty for none
 * @param subscription the durable name that it collects for, if any
 * @param tentative true if only the log of a replica tells of the queue, which may have missed its
 *     deletion. The group's leader decides, and any change confirms it.
 * @param change the change of its number of replicas
 * @param ownRetries as in {@link StoredQueue}
 * @param auto true if it is known that nobody has asked for its replicas by number
 */
public record QueueDefinition(
        String name,
        QueueHome home,
        QueueSettings settings,
        List<String> groups,
        List<String> inheriting,
        List<QueueBinding> bindings,
        String maker,
        Optional<QueueSubscription> subscription,
        boolean tentative,
        ReplicaChange change,
        boolean ownRetries,
        boolean auto) {
    // The stored codes for where a queue's messages are: on one node, in a replica group, or in a
    // replica group with a tentative definition (see the parameter above).
    private static final int AT_NODE = 0;
    private static final int AT_GROUP = 1;
    private static final int TENTATIVELY_AT_GROUP = 2;

    /** Returns the definition of a stored queue. */
    public static QueueDefinition of(QueueHome home, StoredQueue queue) {
        return new QueueDefinition(
                queue.name(),
                home,
                queue.settings(),
                queue.groupNames(),
                List.of(),
                queue.bindings(),
                queue.owner(),
                queue.subscription(),
                false,
                ReplicaChange.NONE,
                queue.ownRetries(),
                false);
    }

    /** Returns the queue as an empty store gets it. */
    public StoredQueue toStored(long id) {
        List<StoredQueue.StoredGroup> stored =
                IntStream.range(0, Math.max(1, groups.size()))
                        .mapToObj(
                                bit ->
                                        new StoredQueue.StoredGroup(
                                                bit, groups.stream().skip(bit).findFirst()))
                        .toList();
        return new StoredQueue(0, name, settings, false, stored, bindings, maker)
                .identified(id)
                .withOwnRetries(ownRetries)
                .withSubscription(subscription);
    }

    /** Returns whether a running queue has all that this definition says. */
    public boolean isMetBy(StoredQueue queue) {
        return queue.bindings().equals(bindings)
                && queue.subscription().equals(subscription)
                && queue.ownRetries() == ownRetries
                && queue.groupNames().containsAll(groups)
                && QueueArguments.changed(settings, queue.settings()).equals(queue.settings());
    }

    QueueDefinition asTentative(boolean value) {
        return changed(draft -> draft.tentative = value);
    }

    public QueueDefinition at(QueueHome next) {
        return changed(draft -> draft.home = next);
    }

    public QueueDefinition with(QueueSettings next) {
        return changed(draft -> draft.settings = next);
    }

    /**
     * Returns the definition of a subscription queue, with the settings that follow from a change.
     */
    public QueueDefinition withSubscription(UnaryOperator<QueueSubscription> edit) {
        QueueSubscription next = edit.apply(subscription.orElseThrow());
        return with(next.settings(settings.replicas()))
                .changed(draft -> draft.subscription = Optional.of(next));
    }

    public QueueDefinition withOwnRetries(boolean own) {
        return changed(draft -> draft.ownRetries = own);
    }

    public QueueDefinition withAuto(boolean value) {
        return changed(draft -> draft.auto = value);
    }

    public QueueDefinition withChange(UnaryOperator<ReplicaChange> edit) {
        return changed(draft -> draft.change = edit.apply(change));
    }

    /**
     * Makes the copy of an attempt the queue, unless that attempt has ended or the queue has left
     * its home.
     */
    public QueueDefinition switched(long attempt, QueueHome from, QueueHome to, int replicas) {
        return change.open() == attempt && home.equals(from)
                ? at(to).with(settings.withReplicas(replicas))
                        .withChange(state -> state.switching(replicas))
                : this;
    }

    public QueueDefinition withBindings(List<QueueBinding> next) {
        return changed(draft -> draft.bindings = next);
    }

    /** Returns the definition with further groups, as far as a queue can have them. */
    public QueueDefinition withGroups(Collection<String> more, boolean inherit) {
        List<String> all =
                Stream.concat(groups.stream(), more.stream()).distinct().limit(Long.SIZE).toList();
        Stream<String> heirs = inherit ? all.stream().skip(groups.size()) : Stream.empty();
        return changed(
                draft -> {
                    draft.groups = all;
                    draft.inheriting = Stream.concat(inheriting.stream(), heirs).toList();
                });
    }

    /** Returns the definition without some groups, and with others that have inherited. */
    public QueueDefinition without(Collection<String> abandoned, Collection<String> inherited) {
        return changed(
                draft -> {
                    draft.groups = except(groups, abandoned);
                    draft.inheriting = except(except(inheriting, abandoned), inherited);
                });
    }

    private static List<String> except(List<String> all, Collection<String> some) {
        return all.stream().filter(one -> !some.contains(one)).toList();
    }

    public byte[] toBytes() {
        return BinaryWriter.record(
                out -> {
                    out.sized(RecordFormats.bytes(toStored(0)))
                            .number(settings.replicas())
                            .octet(homeKind())
                            .text(home.id());
                    out.texts(inheriting);
                    if (auto || !change.equals(ReplicaChange.NONE)) {
                        change.write(out);
                    }
                    if (auto) {
                        out.flag(true);
                    }
                });
    }

    private int homeKind() {
        if (!home.replicated()) {
            return AT_NODE;
        }
        return tentative ? TENTATIVELY_AT_GROUP : AT_GROUP;
    }

    public static QueueDefinition of(byte[] bytes) {
        BinaryReader in = BinaryReader.record(bytes);
        StoredQueue queue = RecordFormats.queue(in.sized()).withReplicas((int) in.number());
        int homeKind = in.octet();
        return new QueueDefinition(
                queue.name(),
                new QueueHome(homeKind != AT_NODE, in.text()),
                queue.settings(),
                queue.groupNames(),
                in.list(BinaryReader::text),
                queue.bindings(),
                queue.owner(),
                queue.subscription(),
                homeKind == TENTATIVELY_AT_GROUP,
                in.hasMoreFields() ? ReplicaChange.read(in) : ReplicaChange.NONE,
                queue.ownRetries(),
                in.hasMoreFields() && in.flag());
    }

    /** Returns a changed copy, which is not tentative unless the edit says so. */
    private QueueDefinition changed(Consumer<Draft> edit) {
        Draft next = new Draft(this);
        edit.accept(next);
        return new QueueDefinition(
                name,
                next.home,
                next.settings,
                next.groups,
                next.inheriting,
                next.bindings,
                maker,
                next.subscription,
                next.tentative,
                next.change,
                next.ownRetries,
                next.auto);
    }

    /** The components that change. */
    private static final class Draft {
        QueueHome home;
        QueueSettings settings;
        List<String> groups;
        List<String> inheriting;
        List<QueueBinding> bindings;
        Optional<QueueSubscription> subscription;
        boolean tentative;
        ReplicaChange change;
        boolean ownRetries;
        boolean auto;

        Draft(QueueDefinition from) {
            home = from.home;
            settings = from.settings;
            groups = from.groups;
            inheriting = from.inheriting;
            bindings = from.bindings;
            subscription = from.subscription;
            change = from.change;
            ownRetries = from.ownRetries;
            auto = from.auto;
        }
    }
}
