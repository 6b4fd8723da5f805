package io.mpreg.api.cdi.lock;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cdi.carrier.CarrierChecks;
import io.mpreg.api.cdi.definition.Annotations;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.rewrite.AnnotationRewriter;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.cdi.transaction.Demarcation;
import io.mpreg.api.cdi.transaction.TransactionGuard;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.spi.BeforeBody;
import io.mpreg.wire.text.LogText;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of an application's methods with {@link MpregLocked}. Each passes here twice: outside
 * {@code @Transactional}, so that no transaction waits for the lock, and inside, where the method's
 * own transaction joins the holders.
 *
 * <p><b>Threads.</b> Filled by one thread while the container starts; thread-safe afterwards.
 */
public final class LockedCalls {

    private static final System.Logger LOG = System.getLogger(LockedCalls.class.getName());

    private final NodeTracker node;
    private final InjectedLocks locks;
    private final ApplicationTransactions transactions;
    private final AnnotationRewriter annotations;
    private final Map<Method, LockedMethod> methods = new ConcurrentHashMap<>();
    private final DefinitionErrors problems = new DefinitionErrors();
    private final OldSnapshots snapshots;

    /** The locks of running calls, by thread and name. */
    private final Map<List<Object>, Grant> running = new ConcurrentHashMap<>();

    public LockedCalls(
            NodeTracker node,
            InjectedLocks locks,
            ApplicationTransactions transactions,
            AnnotationRewriter annotations) {
        this.annotations = annotations;
        this.node = node;
        this.locks = locks;
        this.transactions = transactions;
        this.snapshots = new OldSnapshots(transactions);
    }

    /** Collects and validates the methods of a bean. */
    public void inspect(AnnotatedType<?> type) {
        for (AnnotatedMethod<?> annotated : type.getMethods()) {
            MpregLocked annotation = Annotations.read(annotated, MpregLocked.class);
            Method method = annotated.getJavaMember();
            if (annotation != null && !method.isBridge()) {
                problems.check(
                        MpregLocked.class,
                        method,
                        () ->
                                methods.put(
                                        method,
                                        LockedMethod.of(
                                                method,
                                                annotation,
                                                Demarcation.isAdmittedLater(type, annotated))));
            }
        }
    }

    public boolean isEmpty() {
        return methods.isEmpty();
    }

    /** Returns the definition errors. */
    public List<String> problems() {
        return problems.texts();
    }

    /** Notes the carried values in the names of the locks. */
    public void addTo(CarrierChecks checks) {
        methods.forEach(
                (method, locked) -> checks.key(MpregLocked.class, method, locked.carried(), false));
    }

    /** Returns the methods with a lock. */
    public Set<Method> methods() {
        return Set.copyOf(methods.keySet());
    }

    /** Runs a call under its lock. */
    public @Nullable Object intercept(InvocationContext call, boolean outside) throws Exception {
        LockedMethod method = methodOf(call.getMethod());
        if (outside && method.leavesThread()) {
            return call.proceed();
        }
        return under(method, call.getMethod(), call.getParameters(), release -> call.proceed());
    }

    /** Work under a lock. */
    @FunctionalInterface
    public interface Locked {
        /**
         * Does the work.
         *
         * @param release frees the lock from any thread, if the method is sure not to begin
         */
        @Nullable Object call(Runnable release) throws Exception;
    }

    /**
     * Runs work under the lock of a method, if it has one that this thread would take. The work
     * then calls the method, which shares the lock.
     */
    public @Nullable Object ahead(
            Method member, Supplier<@Nullable Object[]> arguments, Locked work) throws Exception {
        LockedMethod method = methods.get(member);
        return method == null || method.leavesThread()
                ? work.call(() -> {})
                : under(method, member, arguments.get(), work);
    }

    private @Nullable Object under(
            LockedMethod method, Method member, @Nullable Object[] arguments, Locked work)
            throws Exception {
        LockSpec spec =
                method.spec(
                        node.carriers().forKeys(arguments, method.carried()),
                        node.application().settings());
        List<Object> ofThread = List.of(Thread.currentThread(), spec.name());
        List<Object> ofTransaction = List.of(this, spec.name());
        Grant grant =
                Optional.ofNullable(running.get(ofThread))
                        .or(() -> transactions.guard(ofTransaction).map(Grant.class::cast))
                        .filter(Grant::share)
                        .orElseGet(() -> new Grant(hold(spec, method, member)));
        boolean outermost = running.putIfAbsent(ofThread, grant) == null;
        try {
            grant.check();
            if (grant.share() && !transactions.addGuard(ofTransaction, grant)) {
                grant.release();
            }
            Object result = work.call(grant::abandon);
            return result instanceof CompletionStage<?> stage && grant.share()
                    ? releaseAfter(stage, grant, member.getReturnType())
                    : result;
        } finally {
            if (outermost) {
                running.remove(ofThread);
            }
            grant.release();
        }
    }

    private FencedLock hold(LockSpec spec, LockedMethod locked, Method method) {
        // On another thread, the transaction is the method's own.
        if (!locked.leavesThread()) {
            snapshots.check(method);
        }
        try {
            return BusyLocks.hold(locks, spec, method);
        } catch (MpregTimeoutException | MpregUnavailableException e) {
            BeforeBody.LOCK.note(e, method);
            throw e;
        }
    }

    /* The caller's stage ends after the release, because what follows it may need the lock. A release blocks, so it leaves the completing thread. */
    private Object releaseAfter(CompletionStage<?> stage, Grant grant, Class<?> returned) {
        Object released =
                stage.whenCompleteAsync(
                                (value, failure) -> grant.release(),
                                node.application().threads().callbacks())
                        // A caller that cancels this one does not cancel the release.
                        .thenApply(value -> value);
        return returned.isInstance(released) ? released : stage;
    }

    /* A message-driven bean is intercepted, but is no bean of CDI. */
    private LockedMethod methodOf(Method called) {
        return methods.computeIfAbsent(
                called,
                any ->
                        LockedMethod.of(
                                called,
                                Objects.requireNonNull(
                                        annotations
                                                .expansion(called.getDeclaringClass())
                                                .read(called, MpregLocked.class)),
                                false));
    }

    /** A lock that is released when its last holder has ended. */
    private static final class Grant implements TransactionGuard {

        private final FencedLock lock;
        private final AtomicInteger holders = new AtomicInteger(1);

        Grant(FencedLock lock) {
            this.lock = lock;
        }

        /** Releases the lock for all holders. */
        void abandon() {
            if (holders.getAndSet(0) > 0) {
                lock.close();
            }
        }

        /** Adds a holder, unless a timeout of the transaction has released the lock. */
        boolean share() {
            return holders.getAndUpdate(count -> count <= 0 ? count : count + 1) > 0;
        }

        @Override
        public void check() {
            if (!lock.isHeld()) {
                throw MpregException.of(
                        ErrorCode.CONFLICT,
                        "lock '"
                                + lock.name()
                                + "' was lost, so another may have it; repeat the call",
                        Map.of("lock", lock.name()));
            }
        }

        @Override
        public void release() {
            if (holders.decrementAndGet() == 0) {
                if (!lock.isHeld()) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "lock ''{0}'' was lost before its method had ended, so another may have run beside it",
                            LogText.of(lock.name()));
                }
                lock.close();
            }
        }
    }
}
