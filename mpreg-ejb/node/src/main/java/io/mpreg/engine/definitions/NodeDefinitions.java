package io.mpreg.engine.definitions;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.definitions.Planning.Purpose;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.DefinitionsWriter;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.session.spi.SessionClient;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The definitions of the cluster as one caller exports, compares and imports them on this node.
 * Every change is made as that caller would make it alone.
 *
 * <p><b>Threads.</b> Thread-safe. Every method blocks. Imports take turns in the whole cluster.
 *
 * <p><b>Failure.</b> A file that is refused before any change gives an error with the detail {@code
 * problems}. An import that stops midway gives one with {@code applied}, {@code failed} and {@code
 * remaining}.
 */
public final class NodeDefinitions {

    private static final String LOCK = "mpreg.definitions";
    private static final Duration LOCK_WAIT = Duration.ofSeconds(20);

    private final LocalNode node;
    private final SessionClient own;
    private final Permissions permissions;
    private final Map<Section, SectionHandler> sections = new EnumMap<>(Section.class);

    public NodeDefinitions(LocalNode node, Caller caller) {
        SessionClient client = node.sessions().detached(caller).client();
        this.node = node;
        this.own = node.sessions().detached(Caller.NODE).client();
        this.permissions = client.permissions();
        sections.put(Section.QUEUES, new QueueSection(node, client, own.queues()));
        sections.put(Section.REGIONS, new RegionSection(node, permissions));
        sections.put(Section.POLICIES, new PolicySection(node, client.routing(), permissions));
        sections.put(Section.SCHEDULES, new ScheduleSection(client.schedules()));
        sections.put(
                Section.PERMISSION_RULES,
                new RuleSection(node.access(), permissions, own.permissions()));
        sections.put(
                Section.FEDERATION_RULES,
                new FederationSection(node, client.federation(), permissions));
    }

    /** Returns the file of the definitions that the caller may see, in UTF-8. */
    public byte[] export(Set<Section> wanted) {
        awaitCurrent();
        Map<String, Object> file = new LinkedHashMap<>();
        sections.forEach(
                (section, handler) -> {
                    if (wanted.contains(section)) {
                        file.put(section.key(), handler.export());
                    }
                });
        return DefinitionsWriter.write(file);
    }

    /** Returns what this member knows against pruning, about the queues that the caller sees. */
    public Survey survey() {
        String self = "node " + node.info().node();
        Map<String, String> kept = new TreeMap<>();
        Map<String, Long> messages = new TreeMap<>();
        node.queues()
                .gauges()
                .forEach(
                        (queue, gauges) -> {
                            if (permissions.seesQueue(queue)) {
                                messages.put(queue, messages(gauges));
                            }
                            if (gauges.consumers() > 0) {
                                kept.put(Section.QUEUES.kind() + " " + queue, "it has consumers");
                            }
                        });
        node.declarations()
                .sources()
                .forEach((name, source) -> kept.put(name, source + " declares it"));
        sections.values().stream()
                .flatMap(SectionHandler::configured)
                .forEach(name -> kept.put(name, "the configuration of " + self + " declares it"));
        return new Survey(kept, messages);
    }

    private static long messages(QueueGauges queue) {
        return queue.dead()
                + queue.stream()
                        .map(stream -> stream.info().nextOffset() - stream.info().firstOffset())
                        .orElse(
                                (long) queue.ready()
                                        + queue.unacknowledged()
                                        + queue.held()
                                        + queue.delayed());
    }

    /**
     * Returns the differences from a file. The caller needs only the right to see them.
     *
     * @param pruning the survey of all members, if what the file lacks counts as a difference
     */
    public Plan compare(DefinitionsFile file, Optional<Survey> pruning) {
        return plan(file, Purpose.COMPARE, pruning);
    }

    /** Returns what an import without pruning would do, or throws its refusal. */
    public Plan plan(DefinitionsFile file) {
        return plan(file, Optional.empty());
    }

    /**
     * Returns what an import would do, or throws its refusal.
     *
     * @param pruning the survey of all members, if what the file lacks is to be removed
     */
    public Plan plan(DefinitionsFile file, Optional<Survey> pruning) {
        return plan(file, Purpose.IMPORT, pruning);
    }

    Plan plan(DefinitionsFile file, Purpose purpose, Optional<Survey> pruning) {
        awaitCurrent();
        Planning planning = new Planning(purpose, pruning);
        sections.forEach(
                (section, handler) -> {
                    // An empty section asks for nothing, so it needs no right either.
                    if (file.sections().contains(section)
                            && (handler.mayList()
                                    || pruning.isPresent()
                                    || !file.names(section).isEmpty())) {
                        planning.beginSection();
                        handler.plan(file, planning);
                    }
                });
        return planning.finish();
    }

    /** Imports a file without pruning, and returns the changes. */
    public List<Change> apply(DefinitionsFile file) {
        return apply(() -> plan(file), change -> {}).changes();
    }

    /**
     * Makes a plan when no other import runs, and carries it out.
     *
     * @param onApplied gets each change once it is made
     */
    public Plan apply(Supplier<Plan> planner, Consumer<Change> onApplied) {
        try (FencedLock turn = takeTurn(LOCK_WAIT).orElseThrow(NodeDefinitions::busy)) {
            Plan plan = planner.get();
            plan.run(() -> checkHeld(turn), onApplied);
            return plan;
        }
    }

    /** Takes the lock of imports. It needs the majority, so no import is provisional. */
    Optional<FencedLock> takeTurn(Duration wait) {
        return await(
                own.locks().acquireAsync(LockSpec.of(LOCK).waitFor(wait)).toCompletableFuture());
    }

    private static MpregException busy() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "another import of definitions holds the lock '" + LOCK + "'; try again");
    }

    static void checkHeld(FencedLock turn) {
        if (!turn.isHeld()) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "this node has lost the lock '" + LOCK + "', so another import may run");
        }
    }

    private void awaitCurrent() {
        node.cluster().ifPresent(cluster -> await(cluster.standing().whenCurrent()));
    }

    private <T> T await(CompletableFuture<T> future) {
        return Questions.of(node.cluster(), node.info().node()).await(future);
    }
}
