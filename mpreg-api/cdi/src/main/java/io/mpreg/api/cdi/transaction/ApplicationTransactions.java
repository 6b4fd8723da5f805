package io.mpreg.api.cdi.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregConfigException;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.config.TransactionSettings;
import io.mpreg.api.cdi.entity.PayloadTemplate;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.outbox.JdbcOutbox;
import io.mpreg.api.cdi.outbox.OpenCommit;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.CleanCall;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.ThreadTransaction;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.wire.monitor.ApplicationSetup;
import io.mpreg.wire.monitor.ApplicationSetup.OutboxDatabase;
import io.mpreg.wire.monitor.SetupCheck;
import java.lang.reflect.Method;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of one application. It decides whether an operation joins, and adds it to the
 * caller's transaction.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ApplicationTransactions {

    private static final System.Logger LOG =
            System.getLogger(ApplicationTransactions.class.getName());
    private static final String REGISTRY = "TransactionSynchronizationRegistry";

    private final NodeTracker node;
    private final Clock clock;
    private final OutcomeReports reports;
    private final UnsetModeWarning warning = new UnsetModeWarning();
    private final AtomicReference<@Nullable Parts> parts = new AtomicReference<>();
    private final AtomicLong cacheWorks = new AtomicLong();
    private final RetriedCalls tries = new RetriedCalls();
    private final Object startsKey = new Object();
    private final Object auditKey = new Object();
    private volatile @Nullable Jta jta;

    public ApplicationTransactions(NodeTracker node, Clock clock) {
        this.node = node;
        this.clock = clock;
        this.reports = new OutcomeReports(node);
    }

    /** The parts that need the application's context. */
    private record Parts(
            Optional<TransactionMode> mode,
            DeferredOperations operations,
            EntityIds ids,
            Optional<JdbcOutbox> outbox) {}

    private Parts parts() {
        Parts known = parts.get();
        if (known != null) {
            return known;
        }
        Application application = node.application();
        TransactionSettings settings = application.settings().transactions();
        try {
            findJta();
        } catch (MpregConfigException e) {
            // Only an operation that must join fails for this.
            LOG.log(System.Logger.Level.DEBUG, "transactions cannot be seen", e);
        }
        Parts made =
                new Parts(
                        settings.mode(),
                        new DeferredOperations(application.codec(), clock),
                        new EntityIds(
                                application
                                        .settings()
                                        .edition()
                                        .has(EditionOption.STRICT_ENTITIES)),
                        settings.outbox()
                                .map(name -> new JdbcOutbox(name, node, clock, this::tryOut)));
        return Objects.requireNonNullElse(parts.compareAndExchange(null, made), made);
    }

    /**
     * Returns the transaction service. A miss is not remembered, because unmanaged threads cannot
     * look it up.
     */
    @Nullable Jta findJta() {
        if (jta == null) {
            try {
                Object registry = node.host().transactionService(REGISTRY);
                jta = new Jta(registry, node.host());
            } catch (NamingException | RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "no JTA on this thread: {0}", e.toString());
            } catch (LinkageError e) {
                throw MpregException.of(
                        ErrorCode.BAD_CONFIGURATION,
                        "the server has JTA, but mpreg-api.jar cannot load its classes; on WildFly, install the module.xml of this version",
                        Map.of(),
                        e);
            }
        }
        return jta;
    }

    private boolean tryOut(Callable<Boolean> work) throws Exception {
        Jta service = findJta();
        return service != null && service.tryOut(work);
    }

    /** Returns the calls of methods with Fault Tolerance's {@code @Retry}. */
    public RetriedCalls tries() {
        return tries;
    }

    Application application() {
        return node.application();
    }

    Optional<TransactionMode> mode() {
        return parts().mode();
    }

    Optional<JdbcOutbox> outbox() {
        return parts().outbox();
    }

    /**
     * Returns what the node learns of the application's settings and its outbox.
     *
     * @param further the checks that do not concern the outbox's database
     */
    public ApplicationSetup setup(List<SetupCheck> further) {
        ApplicationSettings settings = application().settings();
        List<SetupCheck> checks = new ArrayList<>();
        outbox().ifPresent(box -> checks.addAll(box.watch().checks()));
        OutboxDatabase kind = outbox().map(JdbcOutbox::databaseKind).orElse(OutboxDatabase.NONE);
        // The production check must not pass a database whose settings have yet to be read.
        if (checks.isEmpty() && kind != OutboxDatabase.NONE) {
            kind = OutboxDatabase.UNUSABLE;
        }
        checks.addAll(further);
        return new ApplicationSetup(
                settings.edition().release().number(),
                kind,
                settings.dev(),
                outbox().map(box -> box.watch().report()),
                checks);
    }

    /** Starts the relay, and logs the start line. */
    public void start(List<ConsumerTransaction> consumers) {
        outbox().ifPresent(JdbcOutbox::start);
        if (mode().orElse(null) != TransactionMode.JOIN
                && consumers.stream().noneMatch(ConsumerTransaction::isJoining)) {
            return;
        }
        Application application = node.application();
        if (findJta() == null) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "application ''{0}'' is to join transactions, but java:comp/{1} is not available: its operations take effect at once",
                    application.name(),
                    REGISTRY);
            return;
        }
        List<String> apart =
                consumers.stream().flatMap(one -> one.describeApart().stream()).sorted().toList();
        LOG.log(
                System.Logger.Level.INFO,
                "application ''{0}'' joins JTA transactions, {1}{2}",
                application.name(),
                application
                        .settings()
                        .transactions()
                        .outbox()
                        .map(name -> "with outbox and inbox in " + name)
                        .orElse("with prepared messages and no outbox"),
                apart.isEmpty()
                        ? ""
                        : "; these consumers run apart, so a redelivery may repeat their work: "
                                + String.join(", ", apart));
    }

    /** See {@link JdbcOutbox#afterStartup}. */
    public void afterStartup(BooleanSupplier deployed) {
        outbox().ifPresent(box -> box.afterStartup(deployed));
    }

    /** Stops the relay. */
    public void stop() {
        Parts known = parts.get();
        if (known != null) {
            known.outbox().ifPresent(JdbcOutbox::stop);
        }
    }

    /**
     * Returns whether an operation of the calling thread waits for a commit.
     *
     * @param chosen the mode of the message or injection point; null for the application's
     */
    public boolean joins(@Nullable TransactionMode chosen) {
        if (chosen == null && mode().isEmpty()) {
            warnIfUnset(null);
            return false;
        }
        return isActive(chosen);
    }

    /** Returns whether the calling thread has a JTA transaction, whatever the mode. */
    public boolean isInTransaction() {
        // The first use looks the service up.
        parts();
        Jta service = jta;
        return service != null && service.inTransaction();
    }

    /**
     * Returns whether this thread's transaction may read old rows from the outbox's database, and
     * then overwrite newer ones.
     */
    public boolean mayOverwriteFromSnapshot() {
        return outbox().filter(JdbcOutbox::overwritesFromSnapshots).isPresent()
                && isInTransaction();
    }

    /** Makes a {@link CleanCall} of a receiver. */
    public @Nullable Object callClean(Callable<?> receiver) throws Exception {
        Jta service = jta;
        return CleanCall.call(
                service == null ? ThreadTransaction.ofServer() : service, receiver::call);
    }

    /** Works like {@link #joins}, but never warns. */
    public boolean isActive(@Nullable TransactionMode chosen) {
        if ((chosen != null ? chosen : mode().orElse(null)) != TransactionMode.JOIN) {
            return false;
        }
        Jta service = findJta();
        return service != null && service.inTransaction();
    }

    /**
     * Warns once if there is a transaction and the application has chosen no mode.
     *
     * @param place the method to name; null for the caller
     */
    public void warnIfUnset(@Nullable Method place) {
        Jta service = warning.isDue() && mode().isEmpty() ? jta : null;
        if (service != null && service.inTransaction()) {
            warning.log(node.application().name(), place);
        }
    }

    /**
     * Adds an operation to the caller's transaction, after {@link #joins} has returned true.
     *
     * @param content its payload or request, before the encoding
     */
    public <T extends DeferredOperation> T defer(
            @Nullable Object content, Function<DeferredOperations, T> create) {
        Jta service = Objects.requireNonNull(jta);
        T operation = create.apply(parts().operations());
        Identity caller = node.actor();
        JoinedWork work =
                service.work(
                        List.of(this, caller), JoinedWork.class, () -> newWork(service, caller));
        EntityIds ids = parts().ids();
        Optional<PayloadTemplate> template =
                ids.template(service, content, operation.payload(), () -> encode(content));
        // The database keeps what a failed try has written, so its invalidations stay too.
        boolean inTry = withdraws() && !(operation instanceof DeferredOperation.Invalidate);
        BooleanSupplier move = () -> false;
        DeferredOperation stored = template.isEmpty() ? identified(service, operation) : operation;
        if (inTry
                || template.isPresent()
                || (operation instanceof DeferredOperation.Call && work.allowsChanges())) {
            JoinedWork.Entry entry = work.addChangeable(stored, template.isPresent());
            Runnable forget =
                    template.map(gaps -> ids.finishLater(service, gaps, entry)).orElse(() -> {});
            BooleanSupplier withdrawal =
                    () -> {
                        forget.run();
                        return entry.withdraw();
                    };
            if (inTry) {
                tries.note(withdrawal);
            } else {
                move = () -> entry.isWithdrawable() && withdrawal.getAsBoolean();
            }
        } else {
            work.add(stored);
        }
        if (operation instanceof DeferredOperation.Call call) {
            openStarts().add(call, work, move);
        }
        return operation;
    }

    /** Gives the message of a durable method the id that a repetition of this send would have. */
    private DeferredOperation identified(Jta service, DeferredOperation operation) {
        if (!application().settings().edition().has(EditionOption.REPEAT_IDS)) {
            return operation;
        }
        return service.findWork(auditKey, AuditedWork.class)
                .flatMap(work -> work.commit().nextOrigin())
                .flatMap(this::repeatedSends)
                .map(sends -> sends.identify(operation))
                .orElse(operation);
    }

    private Optional<RepeatedSends> repeatedSends(OpenCommit.Origin origin) {
        return node.tryAttach()
                .map(attached -> attached.client().node().cluster())
                .map(cluster -> new RepeatedSends(cluster, application().identity(), origin));
    }

    private Payload encode(@Nullable Object content) {
        return content instanceof RpcRequest request
                ? parts().operations().call(request).payload()
                : application().codec().encode(content);
    }

    /**
     * Tells a sender whose payload or request leaves at once, before its transaction has generated
     * the id of an entity in it.
     */
    public void requireIds(@Nullable Object content) {
        if (isInTransaction()) {
            parts().ids().requireAssigned(content, () -> encode(content), "it is sent at once");
        }
    }

    /**
     * Tells a sender whose topic has the id of an entity that its transaction has yet to generate.
     */
    public void requireIds(Object value, Supplier<String> topic) {
        if (isInTransaction()) {
            parts().ids().requireAssigned(value, topic, "it is a part of the topic");
        }
    }

    /** Adds a cancellation to the caller's transaction, which must be active. */
    public void deferCancellation(String workflow) {
        Jta service = Objects.requireNonNull(jta);
        Runnable add =
                () ->
                        defer(
                                null,
                                operations ->
                                        operations.call(WorkflowFunctions.cancellation(workflow)));
        if (service.isDoomed() || withdraws()) {
            add.run();
        } else {
            openStarts().cancel(workflow, add);
        }
    }

    /** Returns whether the calling thread's transaction starts a workflow, and can still commit. */
    public boolean starts(String workflow) {
        Jta service = jta;
        return service != null
                && service.inTransaction()
                && !service.isDoomed()
                && service.findWork(startsKey, OpenStarts.class)
                        .filter(open -> open.mayInclude(workflow))
                        .isPresent();
    }

    private OpenStarts openStarts() {
        return Objects.requireNonNull(jta).resource(startsKey, OpenStarts.class, OpenStarts::new);
    }

    public boolean hasOutbox() {
        return outbox().isPresent();
    }

    /** Returns whether the application's outbox has the committed start of a workflow. */
    public boolean hasCommittedStart(String workflow) {
        return outbox().filter(table -> table.starts().includes(workflow)).isPresent();
    }

    /** Returns whether operations may have to wait for the node to join its cluster. */
    public boolean isBeforeJoin(String target) {
        return node.early().mayDefer(target);
    }

    /**
     * Stores an operation outside any transaction, until the node has joined; empty if it cannot.
     */
    public <T extends DeferredOperation> Optional<T> storeEarly(
            Function<DeferredOperations, T> create) {
        DeferredOperations operations = parts().operations();
        return Optional.of(create.apply(operations))
                .filter(operation -> node.early().store(operation, operations.nextId()));
    }

    /** Makes a record that of the thread's transaction, which adds its sends; returns true. */
    boolean audit(OpenCommit commit) {
        Objects.requireNonNull(jta)
                .work(auditKey, AuditedWork.class, () -> new AuditedWork(commit));
        return true;
    }

    /**
     * Creates the work of one caller, who may no longer be on the thread when the transaction ends.
     */
    private JoinedWork newWork(Jta service, Identity caller) {
        Optional<JdbcOutbox> outbox = outbox();
        return outbox.isPresent()
                ? new OutboxWork(
                        outbox.get().rows(caller),
                        service.findWork(auditKey, AuditedWork.class)
                                .map(AuditedWork::commit)
                                .orElseGet(outbox.get().audit()::open),
                        service::markForRollback)
                : new PreparedWork(
                        parts().operations().nextId(),
                        caller,
                        node,
                        reports,
                        service::markForRollback);
    }

    /**
     * Adds an invalidation to the caller's transaction. One that cannot commit changes no data, and
     * needs none.
     */
    public void deferInvalidation(String region, DeferredOperation.Scope scope, String selector) {
        if (!Objects.requireNonNull(jta).isDoomed()) {
            defer(null, operations -> operations.invalidate(region, scope, selector));
            Objects.requireNonNull(jta)
                    .findWork(this, CacheWork.class)
                    .ifPresent(work -> work.invalidated(region));
        }
    }

    /**
     * Returns the receiver of the values that the calling thread loads for the cache; empty if they
     * may be stored at once. Only {@link TransactionMode#IGNORE} lets a transaction do that.
     *
     * @param chosen the mode of the injection point; null for the application's
     */
    public Optional<CacheWork> cacheWork(@Nullable TransactionMode chosen) {
        TransactionMode mode = chosen != null ? chosen : mode().orElse(null);
        // Only an application that has asked for it pays for a look-up that may fail each time.
        Jta service = mode == TransactionMode.JOIN ? findJta() : jta;
        if (mode == TransactionMode.IGNORE || service == null || !service.inTransaction()) {
            return Optional.empty();
        }
        try {
            return Optional.of(service.work(this, CacheWork.class, this::newCacheWork));
        } catch (MpregRequestException ending) {
            CacheWork none = newCacheWork();
            none.ended(TransactionEnd.Outcome.UNKNOWN);
            return Optional.of(none);
        }
    }

    private CacheWork newCacheWork() {
        return new CacheWork(node.application().codec(), cacheWorks.incrementAndGet());
    }

    /**
     * Returns a stage that completes with the calling thread's transaction, and fails unless that
     * commits. Without a transaction it is complete.
     */
    public CompletionStage<?> committed() {
        CompletableFuture<@Nullable Void> committed = new CompletableFuture<>();
        Jta service = findJta();
        if (service == null || !service.inTransaction()) {
            return CompletableFuture.completedFuture(null);
        }
        service.work(committed, TransactionEnd.class, () -> outcome -> end(committed, outcome));
        return committed;
    }

    /** Returns a guard of the calling thread's transaction. */
    public Optional<TransactionGuard> guard(Object key) {
        Jta service = findJta();
        return service != null && service.inTransaction() ? service.guard(key) : Optional.empty();
    }

    /**
     * Adds a guard to the calling thread's transaction, and returns false if that has it already or
     * cannot commit.
     */
    public boolean addGuard(Object key, TransactionGuard guard) {
        Jta service = findJta();
        try {
            return service != null && service.inTransaction() && service.addGuard(key, guard);
        } catch (MpregException ending) {
            return false;
        }
    }

    /** Runs a clean-up, which may fail, if the present transaction or try is rolled back. */
    public void afterRollback(Runnable cleanUp) {
        Runnable quietly =
                () -> {
                    try {
                        cleanUp.run();
                    } catch (MpregException e) {
                        LOG.log(
                                System.Logger.Level.DEBUG,
                                "a clean-up after a rollback has failed",
                                e);
                    }
                };
        if (isInTransaction()) {
            AtomicBoolean ended = new AtomicBoolean();
            Objects.requireNonNull(jta)
                    .work(
                            quietly,
                            TransactionEnd.class,
                            () ->
                                    outcome -> {
                                        ended.set(true);
                                        if (outcome == TransactionEnd.Outcome.ROLLED_BACK) {
                                            quietly.run();
                                        }
                                    });
            if (withdraws()) {
                tries.note(
                        () -> {
                            if (!ended.get()) {
                                quietly.run();
                            }
                            return false;
                        });
            }
        }
    }

    private boolean withdraws() {
        return tries.isInTry()
                && node.application().settings().edition().has(EditionOption.RETRY_WITHDRAWS);
    }

    private static void end(
            CompletableFuture<@Nullable Void> committed, TransactionEnd.Outcome outcome) {
        if (outcome == TransactionEnd.Outcome.COMMITTED) {
            committed.complete(null);
        } else {
            committed.completeExceptionally(
                    MpregException.of(
                            ErrorCode.CONFLICT,
                            outcome == TransactionEnd.Outcome.UNKNOWN
                                    ? "the server does not know whether the method's transaction has committed"
                                    : "the method's transaction was rolled back"));
        }
    }

    /** Keeps the caller's transaction from committing, after {@link #joins} has returned true. */
    public void markForRollback() {
        Objects.requireNonNull(jta).markForRollback();
    }
}
