package io.mpreg.engine.definitions;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Entry;
import io.mpreg.engine.definitions.spi.QueueEntry;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.definitions.spi.Shapes;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.QueueCatalog;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.queue.QueueForms;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The queues of a file, with their groups and bindings. */
final class QueueSection implements SectionHandler {

    static final String BINDING = "binding";

    private static final String QUEUE = Section.QUEUES.kind();
    private static final Map<String, Object> BINDING_DEFAULTS =
            Shapes.BINDING.settings(QueueBinding.of("any", "#"));

    private final LocalNode node;
    private final QueueClient queues;
    private final QueueClient ofNode;
    private final Permissions permissions;
    private final QueueCatalog catalog;
    private final QueueTerms terms;

    /** The bindings of the node's configuration, by queue, a blank and pattern. */
    private final Map<String, QueueBinding> configured = new TreeMap<>();

    QueueSection(LocalNode node, SessionClient client, QueueClient ofNode) {
        this.node = node;
        this.queues = client.queues();
        this.ofNode = ofNode;
        this.permissions = client.permissions();
        this.catalog = node.queues().catalog();
        this.terms = new QueueTerms(catalog);
        node.settings().queue().bindings().forEach(one -> configured.put(nameOf(one), one));
    }

    private static String nameOf(QueueBinding binding) {
        return binding.queue() + " " + binding.patterns().get(0);
    }

    private static Map<String, Object> options(QueueBinding binding) {
        return SectionHandler.withoutDefaults(Shapes.BINDING.settings(binding), BINDING_DEFAULTS);
    }

    /** Returns whether the node or a scheduled method makes a queue whenever it needs it. */
    private static boolean isImplied(String queue) {
        return queue.equals(QueueEngineSettings.UNROUTABLE)
                || QueueKind.of(queue) == QueueKind.SCHEDULE;
    }

    private SortedMap<String, StoredQueue> present() {
        permissions.authorize(Action.MONITOR, QueueForms.LIST.name());
        SortedMap<String, StoredQueue> all = catalog.all();
        all.keySet().removeIf(name -> !permissions.seesQueue(name));
        all.keySet().removeIf(QueueEntry::isSubscription);
        return all;
    }

    @Override
    public boolean mayList() {
        return permissions.allows(Action.MONITOR, QueueForms.LIST.name());
    }

    @Override
    public SortedMap<String, Object> export() {
        SortedMap<String, Object> all = new TreeMap<>();
        for (StoredQueue queue : present().values()) {
            Map<String, Object> settings = export(queue);
            if (!settings.isEmpty() || !isImplied(queue.name())) {
                all.put(queue.name(), settings);
            }
        }
        return all;
    }

    private Map<String, Object> export(StoredQueue queue) {
        SortedMap<String, Object> settings =
                terms.chosen(queue.name(), queue.settings(), queue.ownRetries());
        SortedMap<String, Object> bindings = new TreeMap<>();
        queue.bindings().stream()
                .filter(binding -> !configured.containsKey(nameOf(binding)))
                .forEach(binding -> bindings.put(binding.patterns().get(0), options(binding)));
        if (!bindings.isEmpty()) {
            settings.put(QueueEntry.BINDINGS, bindings);
        }
        // The first consumer gets all that a queue has, so the default group alone says nothing.
        if (queue.groupNames().stream().anyMatch(group -> !group.isEmpty())) {
            settings.put(QueueEntry.GROUPS, queue.groupNames().stream().sorted().toList());
        }
        return settings;
    }

    @Override
    public Stream<String> configured() {
        return configured.values().stream()
                .flatMap(one -> Stream.of(QUEUE + " " + one.queue(), BINDING + " " + nameOf(one)));
    }

    @Override
    public void plan(DefinitionsFile file, Planning planning) {
        SortedMap<String, StoredQueue> present = present();
        file.queues()
                .forEach(
                        (name, queue) -> {
                            Optional<StoredQueue> has = Optional.ofNullable(present.remove(name));
                            planning.at(queue.place(), () -> plan(queue.value(), has, planning));
                        });
        for (StoredQueue queue : present.values()) {
            if (!isImplied(queue.name()) || !export(queue).isEmpty()) {
                planRemoval(queue, planning);
            }
        }
    }

    private void plan(QueueEntry queue, Optional<StoredQueue> has, Planning planning) {
        String name = queue.spec().name();
        if (!permissions.seesQueue(name)) {
            permissions.authorize(Action.ADMINISTER, name);
        }
        QueueSettings wanted = catalog.settings(queue.spec());
        if (has.isEmpty()) {
            planCreation(queue.spec(), wanted, planning);
        } else {
            planChange(queue.spec(), wanted, has.get(), planning);
        }
        planGroups(queue, has, planning);
        planBindings(queue, has, planning);
    }

    private void planCreation(QueueSpec given, QueueSettings wanted, Planning planning) {
        String name = given.name();
        checkNodesFor(wanted.replicas());
        planning.authorize(
                () ->
                        permissions.authorizeOwned(
                                Action.ADMINISTER,
                                name,
                                permissions.caller().owner(),
                                permissions.usesQueue(name)));
        QueueSpec spec = QueueTerms.spec(name, wanted, given.maxRetries().isPresent());
        planning.add(
                Change.creation(
                        QUEUE, name, terms.chosen(name, wanted, QueueCatalog.ownRetries(given))),
                () -> {
                    // A client may have been faster.
                    if (!queues.create(spec)) {
                        configure(given, wanted);
                    }
                });
    }

    private void planChange(
            QueueSpec given, QueueSettings wanted, StoredQueue queue, Planning planning) {
        QueueSettings has = queue.settings();
        Optional<Change> change =
                QueueTerms.change(queue, QueueCatalog.ownRetries(given), wanted)
                        .filter(planning::includes);
        if (change.isEmpty()) {
            return;
        }
        QueueTerms.checkChange(given, has, wanted);
        if (wanted.replicas() != has.replicas()) {
            checkNodesFor(wanted.replicas());
        }
        planning.authorize(() -> authorizeChange(queue));
        planning.add(change.get(), () -> configure(given, wanted));
    }

    /* A specification can set the retries to their default, but cannot unset them. It names them only if it must, so that no message loses its long retries for a moment. */
    private void configure(QueueSpec given, QueueSettings wanted) {
        String name = given.name();
        boolean set = given.maxRetries().isPresent();
        if (queues.configure(QueueTerms.spec(name, wanted, set)).maxRetries()
                != wanted.maxRetries()) {
            queues.configure(QueueSpec.builder(name).maxRetries(wanted.maxRetries()).build());
        }
        if (!set) {
            catalog.unsetRetries(name);
        }
    }

    private void checkNodesFor(int replicas) {
        if (replicas > 1 && node.cluster().isEmpty()) {
            throw MpregRequestException.field(
                    "replicas",
                    "it needs " + replicas + " nodes, but this node is in no cluster; ask for 1");
        }
        int members =
                node.cluster()
                        .map(
                                cluster ->
                                        cluster.standing()
                                                .quorum()
                                                .places(cluster.members().size()))
                        .orElse(1);
        if (replicas > members) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "it needs " + replicas + " nodes, but the cluster has " + members + " now",
                    Map.of("field", "replicas"));
        }
    }

    private void authorizeChange(StoredQueue queue) {
        permissions.authorizeOwned(
                Action.ADMINISTER,
                queue.name(),
                queue.owner(),
                permissions.usesQueue(queue.name()));
    }

    /* A group that the file lacks holds the messages or the position of its consumers, and stays. */
    private void planGroups(QueueEntry queue, Optional<StoredQueue> has, Planning planning) {
        String name = queue.spec().name();
        List<String> present = has.map(StoredQueue::groupNames).orElse(List.of());
        Set<String> missing = new TreeSet<>(queue.groups());
        present.forEach(missing::remove);
        QueueCatalog.checkGroups(Stream.concat(present.stream(), missing.stream()).toList());
        for (String group : missing) {
            planning.authorize(() -> permissions.authorize(Action.CONSUME, name));
            planning.add(
                    Change.creation(
                            "group",
                            name + " " + (group.isEmpty() ? "(default)" : group),
                            Map.of()),
                    () -> catalog.addGroup(name, group));
        }
    }

    private void planBindings(QueueEntry queue, Optional<StoredQueue> has, Planning planning) {
        String name = queue.spec().name();
        Map<String, QueueBinding> present = new TreeMap<>();
        has.ifPresent(
                one ->
                        one.bindings()
                                .forEach(bound -> present.put(bound.patterns().get(0), bound)));
        List<QueueBinding> meanwhile = new ArrayList<>(present.values());
        queue.bindings()
                .forEach(
                        (pattern, binding) -> {
                            Optional<QueueBinding> bound =
                                    Optional.ofNullable(present.remove(pattern));
                            meanwhile.add(binding.value());
                            planning.at(
                                    binding.place(),
                                    () -> planBinding(binding, bound, has, planning));
                        });
        // New bindings come before old ones go, so that no message finds neither.
        QueueCatalog.checkBindings(name, meanwhile);
        present.values().stream()
                .filter(binding -> !configured.containsKey(nameOf(binding)))
                .forEach(binding -> planUnbinding(binding, has.orElseThrow(), planning));
    }

    private void planBinding(
            Entry<QueueBinding> entry,
            Optional<QueueBinding> has,
            Optional<StoredQueue> queue,
            Planning planning) {
        QueueBinding wanted =
                QueueCatalog.checkBindings(entry.value().queue(), List.of(entry.value())).get(0);
        Optional<Change> change =
                Planning.difference(entry.place(), has.map(QueueSection::options), options(wanted));
        if (change.isEmpty()) {
            return;
        }
        if (has.isPresent() && configured.containsKey(nameOf(wanted))) {
            throw Planning.declaredElsewhere("mpreg.queue.bindings", change.get());
        }
        planning.authorize(
                () -> {
                    permissions.authorizeSubscription(TopicPattern.of(wanted.patterns().get(0)));
                    queue.ifPresent(this::authorizeChange);
                });
        planning.add(change.get(), () -> queues.bind(wanted));
    }

    private void planUnbinding(QueueBinding binding, StoredQueue queue, Planning planning) {
        planning.surplus(
                BINDING,
                nameOf(binding),
                Optional.empty(),
                () -> {
                    planning.authorize(() -> authorizeChange(queue));
                    planning.add(
                            Change.removal(BINDING, nameOf(binding)),
                            () -> queues.unbind(queue.name(), binding.patterns()));
                });
    }

    private void planRemoval(StoredQueue queue, Planning planning) {
        String name = queue.name();
        Long messages = planning.survey().messages().get(name);
        Optional<String> reason =
                isImplied(name)
                        ? Optional.of("the node or a scheduled method needs it")
                        : Optional.of("its messages cannot be counted, because it has no owner now")
                                .filter(any -> messages == null);
        planning.surplus(
                QUEUE,
                name,
                reason,
                () -> {
                    planning.authorize(() -> authorizeChange(queue));
                    long count = messages == null ? 0 : messages;
                    planning.add(
                            Change.removal(QUEUE, name).losingMessages(count),
                            () -> {
                                if (count == 0) {
                                    checkStillEmpty(name);
                                }
                                queues.delete(name);
                            });
                });
    }

    /* Removals come late in an import, which can be minutes after the survey. */
    private void checkStillEmpty(String name) {
        if (ofNode.info(name).filter(QueueSection::hasMessages).isPresent()) {
            throw MpregException.of(
                    ErrorCode.CONFLICT, "it was empty, but has messages now, so it stays");
        }
    }

    private static boolean hasMessages(QueueInfo queue) {
        QueueStats stats = queue.stats();
        return queue.stream()
                .map(stream -> stream.nextOffset() > stream.firstOffset())
                .orElse(stats.depth() + stats.inFlight() + stats.held() > 0);
    }
}
