package io.mpreg.engine.schedule;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleInfo;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.engine.declaration.Declarations;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.rpc.FunctionSignature;
import io.mpreg.wire.schedule.ScheduleForms;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * The schedules as one caller on this node sees and changes them.
 *
 * <p><b>Threads.</b> Thread-safe. A change blocks until it binds all nodes.
 */
public final class NodeSchedules implements ScheduleClient, ApplicationDeclarer {

    /** The size limit of a payload, which every node keeps on its heap. */
    static final int MAX_PAYLOAD = 16 << 10;

    private static final Logger LOG = System.getLogger(NodeSchedules.class.getName());
    private static final int MAX_DECLARED = 1_000;
    private static final int MAX_APPLICATION_LENGTH = 256;
    private static final int PAGE_BYTES = 256 << 10;
    private static final int ITEM_BYTES = 256;

    /**
     * The parts that all clients of a node share.
     *
     * @param limit the number of schedules
     */
    record Shared(
            Registry registry,
            ScheduleBook book,
            Declarations declarations,
            ScheduleSender sender,
            Clock clock,
            UlidSource ulids,
            int limit) {}

    private final Shared node;
    private final ClientContext context;
    private final ScheduleRights rights;

    NodeSchedules(Shared node, ClientContext context) {
        this.node = node;
        this.context = context;
        this.rights = new ScheduleRights(context);
    }

    @Override
    public boolean put(ScheduleSpec spec) {
        return node.registry.await(store(admitted(spec), Optional.empty())).before().isEmpty();
    }

    /** Throws if {@link #put} would refuse a spec for what it says. */
    public void check(ScheduleSpec spec) {
        admitted(spec);
    }

    /** Throws unless the caller may create a schedule, or change the one that exists. */
    public void authorizeChange(String schedule) {
        rights.authorizeName(schedule);
        node.book.find(schedule).ifPresent(rights::authorizeChange);
    }

    /** Throws if the caller sees a schedule without its payload. */
    public void authorizePayload(String schedule) {
        if (node.book
                .find(schedule)
                .filter(one -> !rights.readsPayload(one) && !one.payload().equals(Payload.NULL))
                .isPresent()) {
            throw context.permissions()
                    .deny(
                            Action.SCHEDULE,
                            schedule,
                            "its payload is only for those who may read its queue or topic");
        }
    }

    /** Checks a spec, and returns it as it is stored. */
    private ScheduleSpec admitted(ScheduleSpec spec) {
        spec.check();
        rights.authorizeName(spec.name());
        rights.authorizeTarget(spec);
        node.sender.checkOverlap(spec);
        Payload payload = context.encode(spec.payload());
        if (payload.size() > MAX_PAYLOAD) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "the payload of schedule '"
                            + spec.name()
                            + "' has "
                            + payload.size()
                            + " bytes; the limit is "
                            + MAX_PAYLOAD
                            + ". Send a key of the data instead",
                    Map.of("field", "payload", "limit", MAX_PAYLOAD, "bytes", payload.size()));
        }
        ScheduleSpec encoded = spec.payload(new Payload(payload.contentType(), payload.bytes()));
        return spec.every()
                .map(time -> encoded.every(Duration.ofMillis(time.toMillis())))
                .orElse(encoded);
    }

    private CompletableFuture<Registry.Update> store(
            ScheduleSpec spec, Optional<String> application) {
        long now = node.clock.millis();
        long serial = Definition.idOf(node.ulids.next());
        return node.registry.update(
                StoredSchedule.KIND,
                spec.name(),
                present -> {
                    if (present.isEmpty()) {
                        checkRoom(spec);
                        return Optional.of(
                                StoredSchedule.create(
                                                spec, rights.author(), application, serial, now)
                                        .toBytes());
                    }
                    StoredSchedule old = StoredSchedule.of(present.get());
                    rights.authorizeChange(old);
                    if (ScheduleForms.encoded(spec.payload()).size() > old.payload().size()) {
                        node.book.checkMemory(ScheduleForms.encoded(spec.payload()));
                    }
                    // A put adopts a schedule that its application has given up.
                    Optional<String> declarer =
                            application.or(
                                    () -> old.application().filter(any -> !old.undeclared()));
                    return stored(
                            present.get(),
                            old,
                            old.redefined(spec, rights.author(), declarer, now));
                });
    }

    /* Equal schedules can differ in their bytes, by the order of the author's roles. */
    private static Optional<byte[]> stored(
            Definition present, StoredSchedule old, StoredSchedule next) {
        return Optional.of(next.equals(old) ? present.value() : next.toBytes());
    }

    private void checkRoom(ScheduleSpec spec) {
        if (node.book.size() >= node.limit) {
            throw MpregException.of(
                    ErrorCode.LIMIT_REACHED,
                    "schedule '"
                            + spec.name()
                            + "' would exceed the limit of "
                            + node.limit
                            + " schedules (mpreg.schedule.max-schedules); remove others, or send a delayed message",
                    Map.of("limit", node.limit));
        }
        node.book.checkMemory(ScheduleForms.encoded(spec.payload()));
    }

    @Override
    public List<String> declare(
            String application, List<ScheduleSpec> specs, List<String> definitions) {
        List<String> allowed = definitions.stream().map(this::withinRights).toList();
        List<String> undeclared = declare(application, specs);
        node.declarations.declare(context.caller(), application, allowed);
        return undeclared;
    }

    /* A caller says nothing of a function that it may not provide. */
    private String withinRights(String definition) {
        return FunctionSignature.isEntry(definition)
                ? FunctionSignature.entry(
                        FunctionSignature.ofEntry(definition).stream()
                                .filter(
                                        one ->
                                                CallRights.mayDeclare(
                                                        context.permissions(), one.function()))
                                .toList())
                : definition;
    }

    @Override
    public Runnable declareReceivers(String application, List<String> receivers) {
        return declareReceivers(
                application, receivers, context.codec().edition().has(EditionOption.ORPHANS_STAY));
    }

    /** Declares the receivers of a client whose edition this node does not know. */
    public Runnable declareReceivers(
            String application, List<String> receivers, boolean orphansStay) {
        node.declarations.receivers().declare(context, application, receivers, orphansStay);
        return () -> node.declarations.receivers().withdraw(context);
    }

    @Override
    public List<String> declare(String application, List<ScheduleSpec> specs) {
        if (application.isEmpty() || application.length() > MAX_APPLICATION_LENGTH) {
            throw MpregRequestException.field(
                    "application", "it must have 1 to " + MAX_APPLICATION_LENGTH + " characters");
        }
        if (specs.size() > MAX_DECLARED) {
            throw MpregRequestException.field(
                    "schedules", "there are " + specs.size() + "; the limit is " + MAX_DECLARED);
        }
        Map<String, ScheduleSpec> declared = new LinkedHashMap<>();
        for (ScheduleSpec spec : specs) {
            if (declared.put(spec.name(), admitted(spec)) != null) {
                throw MpregRequestException.field(
                        "schedules", "two of them are named '" + spec.name() + "'; rename one");
            }
        }
        declared.values().forEach(spec -> declare(application, spec));
        List<String> undeclared =
                node.book.after("").stream()
                        .filter(one -> isOf(application, one))
                        .filter(one -> !declared.containsKey(one.name()) && rights.mayChange(one))
                        .map(StoredSchedule::name)
                        .toList();
        undeclared.forEach(name -> markUndeclared(application, name));
        return undeclared;
    }

    private void declare(String application, ScheduleSpec spec) {
        node.registry
                .await(store(spec, Optional.of(application)))
                .before()
                .map(StoredSchedule::of)
                .filter(before -> !isOf(application, before))
                .flatMap(StoredSchedule::application)
                .ifPresent(
                        other ->
                                LOG.log(
                                        Logger.Level.WARNING,
                                        "application ''{0}'' has replaced the schedule ''{1}'' of application ''{2}''; if both need one, rename it",
                                        LogText.of(application),
                                        LogText.of(spec.name()),
                                        LogText.of(other)));
    }

    private boolean isOf(String application, StoredSchedule schedule) {
        return schedule.application()
                .filter(other -> Declarations.isSame(context.caller(), application, other))
                .isPresent();
    }

    private void markUndeclared(String application, String name) {
        long now = node.clock.millis();
        change(name, old -> isOf(application, old) ? old.markedUndeclared(now) : old);
        LOG.log(
                Logger.Level.WARNING,
                "application ''{0}'' no longer declares the schedule ''{1}'', which goes on until it is removed",
                LogText.of(application),
                LogText.of(name));
    }

    /** Changes a schedule, and returns whether it exists. */
    private boolean change(String name, UnaryOperator<StoredSchedule> change) {
        return edit(name, (present, old) -> stored(present, old, change.apply(old)));
    }

    private boolean edit(
            String name, BiFunction<Definition, StoredSchedule, Optional<byte[]>> edit) {
        rights.authorizeName(name);
        Registry.Edit checked =
                present ->
                        present.flatMap(
                                found -> {
                                    StoredSchedule old = StoredSchedule.of(found);
                                    rights.authorizeChange(old);
                                    return edit.apply(found, old);
                                });
        return node.registry
                .await(node.registry.update(StoredSchedule.KIND, name, checked))
                .before()
                .isPresent();
    }

    @Override
    public boolean remove(String schedule) {
        return edit(schedule, (present, old) -> Optional.empty());
    }

    @Override
    public void pause(String schedule) {
        setPause(schedule, true);
    }

    @Override
    public void resume(String schedule) {
        setPause(schedule, false);
    }

    private void setPause(String name, boolean paused) {
        long now = node.clock.millis();
        if (!change(name, old -> old.withPause(paused, now))) {
            throw MpregRequestException.notFound("schedule", name);
        }
    }

    @Override
    public Instant run(String schedule) {
        // A change that changes nothing brings this node's copy up to date.
        change(schedule, UnaryOperator.identity());
        StoredSchedule found =
                node.book
                        .find(schedule)
                        .orElseThrow(() -> MpregRequestException.notFound("schedule", schedule));
        rights.authorizeChange(found);
        rights.authorizeTarget(found.spec());
        Ulid fresh = node.ulids.next();
        node.sender.sendNow(
                found.spec(),
                node.book.position(found, fresh.millis()).series(),
                rights.author(),
                fresh);
        return fresh.instant();
    }

    @Override
    public Optional<ScheduleInfo> find(String schedule) {
        NameGrammar.checkName("schedule", schedule);
        return node.book.find(schedule).filter(rights::sees).map(this::info);
    }

    @Override
    public List<ScheduleInfo> list() {
        return node.book.after("").stream().filter(rights::sees).map(this::info).toList();
    }

    /**
     * Returns the schedules with their authors and pauses, for a backup. An application declares
     * its own again, so those count only if they are paused.
     */
    public List<byte[]> save() {
        return node.book.after("").stream()
                .filter(
                        one ->
                                rights.sees(one)
                                        && (rights.readsPayload(one)
                                                || one.payload().equals(Payload.NULL)))
                .filter(one -> one.paused() || !one.isDeclared())
                .map(StoredSchedule::toBytes)
                .toList();
    }

    /**
     * Restores a schedule of {@link #save}, for a caller who may name any author. One that an
     * application has declared since takes only the pause.
     */
    public void restore(byte[] bytes) {
        StoredSchedule saved = StoredSchedule.of(bytes);
        ScheduleSpec spec = admitted(saved.spec());
        Optional<String> declarer = saved.application().filter(any -> saved.isDeclared());
        long now = node.clock.millis();
        StoredSchedule fresh =
                StoredSchedule.create(
                        spec, saved.author(), declarer, Definition.idOf(node.ulids.next()), now);
        node.registry.await(
                node.registry.update(
                        StoredSchedule.KIND,
                        spec.name(),
                        present -> {
                            Optional<StoredSchedule> old = present.map(StoredSchedule::of);
                            old.ifPresentOrElse(rights::authorizeChange, () -> checkRoom(spec));
                            StoredSchedule next =
                                    old.map(
                                                    one ->
                                                            one.isDeclared()
                                                                    ? one
                                                                    : one.redefined(
                                                                            spec,
                                                                            saved.author(),
                                                                            declarer,
                                                                            now))
                                            .orElse(fresh);
                            return Optional.of(
                                    next.withPause(saved.paused() || next.paused(), now).toBytes());
                        }));
    }

    /** Returns whether a schedule exists, and the caller may change it. */
    public boolean mayChange(String schedule) {
        return node.book.find(schedule).filter(rights::mayChange).isPresent();
    }

    /** Returns as many of the schedules after a name as fit into a reply. */
    public ScheduleForms.Listed page(Optional<String> after) {
        List<ScheduleInfo> page = new ArrayList<>();
        int bytes = 0;
        for (StoredSchedule schedule : node.book.after(after.orElse(""))) {
            if (rights.sees(schedule)) {
                if (bytes >= PAGE_BYTES) {
                    return new ScheduleForms.Listed(page, true);
                }
                page.add(info(schedule));
                bytes += ITEM_BYTES + schedule.payload().size();
            }
        }
        return new ScheduleForms.Listed(page, false);
    }

    private ScheduleInfo info(StoredSchedule schedule) {
        Position position = node.book.position(schedule, node.clock.millis());
        return new ScheduleInfo(
                rights.readsPayload(schedule)
                        ? schedule.spec()
                        : schedule.spec().payload(Payload.NULL),
                schedule.paused() ? Optional.empty() : next(schedule, position),
                Optional.of(position.last()).filter(time -> time != 0).map(Instant::ofEpochMilli),
                schedule.paused(),
                schedule.application(),
                schedule.undeclared(),
                Optional.of(position.failure()).filter(text -> !text.isEmpty()));
    }

    private static Optional<Instant> next(StoredSchedule schedule, Position position) {
        try {
            return Optional.of(
                    Instant.ofEpochMilli(Timetable.of(schedule).next(position.through())));
        } catch (MpregRequestException unknownZone) {
            // Another node's Java may be newer, and the list must not fail for one schedule.
            return Optional.empty();
        }
    }
}
