package io.mpreg.api.cdi.method;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.lock.BusyLocks;
import io.mpreg.api.cdi.lock.LockedCalls;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.outbox.StepKey;
import io.mpreg.api.cdi.outbox.StepOutcome;
import io.mpreg.api.cdi.transaction.InboxShare;
import io.mpreg.api.cdi.transaction.StepTransaction;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregTouches;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.Advice;
import io.mpreg.api.spi.PlanningCall;
import io.mpreg.wire.rpc.CallRefusal;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.ReportedFailure;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.ThrownFailures;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one function method as a step or a compensation, and the inquiries about them. A
 * call takes its lock, then a place in the pool, and only then begins its time and its transaction.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class StepCalls {

    private final Method member;
    private final MpregFunction function;
    private final Declared declared;
    private final boolean leavesThread;
    private final StepTransaction transaction;
    private final CallsInFlight running;
    private final Application application;
    private final BusyLocks busy;

    /** The parts of a method's definition that only its steps need. */
    record Declared(Optional<MpregTouches.Scope> touches, LockedCalls locks) {}

    StepCalls(FunctionMethod method, CallsInFlight running, Application application) {
        this.member = method.signature().method();
        this.function = method.annotation();
        this.declared = method.asStep();
        this.leavesThread = method.transaction().leavesThread();
        this.transaction = method.transaction().ofSteps();
        this.running = running;
        this.application = application;
        this.busy = new BusyLocks(member, application.threads()::millis);
    }

    /** Lines a try up for its place in the pool; empty if there is one. */
    Optional<InboxShare.Turn> lineUp() {
        return transaction.lineUp();
    }

    /** Handles a try, within the context of the bean. */
    @Nullable Object run(
            RpcContext context,
            StepTry terms,
            Supplier<@Nullable Object[]> arguments,
            Callable<?> method)
            throws Exception {
        if (touches(MpregTouches.Scope.DATABASE) && !transaction.keepsRows()) {
            Advice.warn(
                    "@MpregTouches(DATABASE) on "
                            + DefinitionErrors.name(member)
                            + " has no effect, because its steps have no rows; they need edition 0.5, mpreg.client.outbox, and a method that stays in MPREG's transaction");
        }
        boolean asks =
                terms.isInquiry()
                        || (terms.settles()
                                && hasNoUnknownEffect()
                                && application.settings().edition().has(EditionOption.ROW_SETTLES));
        try (FreeWait wait = new FreeWait(context, application.threads())) {
            LockedCalls.Locked work =
                    release -> {
                        Consumer<String> handBack =
                                cause -> {
                                    FunctionCalls.refuse(context, cause);
                                    release.run();
                                };
                        return inPlace(
                                context,
                                wait,
                                () ->
                                        asks
                                                ? inquire(context, terms, handBack)
                                                : call(
                                                        context,
                                                        terms,
                                                        handBack,
                                                        planning(terms, method)));
                    };
            return asks || leavesThread
                    ? work.call(() -> {})
                    : busy.during(() -> declared.locks().ahead(member, arguments, work));
        } catch (Exception e) {
            throw hasNoUnknownEffect() ? conclusive(e) : e;
        }
    }

    /** Lets the method of a planning step return its plan. */
    private Callable<?> planning(StepTry terms, Callable<?> method) {
        return terms.plans()
                .<Callable<?>>map(
                        plans ->
                                () ->
                                        new Value(
                                                PlanningCall.run(plans, method),
                                                application.codec()))
                .orElse(method);
    }

    /** Returns whether a try that has left no row has had no effect. */
    private boolean hasNoUnknownEffect() {
        return touches(MpregTouches.Scope.NOTHING)
                || (touches(MpregTouches.Scope.DATABASE) && transaction.keepsRows());
    }

    /** Lets a refusal say that it holds for the earlier tries too. */
    private static Exception conclusive(Exception thrown) {
        FunctionFailure failure = ThrownFailures.of(thrown);
        if (failure.kind() != FunctionFailure.Kind.REFUSAL) {
            return thrown;
        }
        List<String> types = new ArrayList<>(failure.types());
        types.add(Math.min(1, types.size()), StepTry.NOT_DONE);
        return new ReportedFailure(new FunctionFailure(failure.kind(), failure.message(), types));
    }

    @SuppressWarnings("try") // the place only needs closing
    private @Nullable Object inPlace(RpcContext context, FreeWait wait, Callable<?> work)
            throws Exception {
        BooleanSupplier givesUp = () -> running.isStopping() || context.isCancelled();
        try (InboxShare.Place place = transaction.awaitPlace(function.concurrency(), givesUp)) {
            if (givesUp.getAsBoolean()) {
                throw CallRefusal.of(
                        "'"
                                + function.value()
                                + "' has not run, because its try or its application has ended first");
            }
            wait.end();
            return work.call();
        }
    }

    private @Nullable Object call(
            RpcContext context, StepTry terms, Consumer<String> handBack, Callable<?> method)
            throws Exception {
        if (!transaction.applies()) {
            return method.call();
        }
        StepKey key = StepKey.of(context, terms);
        transaction.refuseAfter(StepKey.ofUndos(context, terms), key, handBack);
        StepOutcome outcome =
                transaction.run(
                        context,
                        key,
                        terms,
                        application.settings().maxRunTime(),
                        handBack,
                        () -> {
                            Object value = running.awaited(method.call());
                            return () -> reportable(value, terms);
                        });
        if (outcome.equals(StepOutcome.VOID)) {
            // The verdict that has voided the row may have been "done", so this is no refusal.
            throw unknown("was stopped for a verdict, which the workflow lacks; give it again");
        }
        return outcome.report();
    }

    /** Encodes a value before the commit, so that no effect stays which cannot be reported. */
    private Payload reportable(@Nullable Object value, StepTry terms) {
        try {
            Payload payload =
                    value instanceof Value ready
                            ? ready.payload()
                            : application.codec().encode(value);
            if (payload.size() > terms.maxValueBytes()) {
                throw MpregException.of(
                        ErrorCode.PAYLOAD_TOO_LARGE,
                        "'%s' was rolled back, because its value has %d bytes and the node takes %d; return less, such as the key of a row"
                                .formatted(
                                        function.value(), payload.size(), terms.maxValueBytes()));
            }
            return payload;
        } catch (MpregException e) {
            if (terms.purpose() == StepTry.Purpose.UNDO) {
                return Payload.NULL;
            }
            throw e;
        }
    }

    private Payload inquire(RpcContext context, StepTry terms, Consumer<String> handBack)
            throws Exception {
        if (!transaction.keepsRows()) {
            if (touches(MpregTouches.Scope.NOTHING)) {
                return StepOutcome.VOID.report();
            }
            throw unknown("keeps no rows of steps");
        }
        StepKey key = StepKey.of(context, terms);
        transaction.refuseAfter(StepKey.ofUndos(context, terms), key, handBack);
        boolean voids = terms.purpose() == StepTry.Purpose.VOID || declared.touches().isPresent();
        return transaction
                .inquire(key, voids, handBack)
                .filter(outcome -> voids || !outcome.equals(StepOutcome.VOID))
                .orElseThrow(
                        () ->
                                unknown(
                                        "has committed nothing, but may have had effects outside the database"))
                .report();
    }

    private ReportedFailure unknown(String predicate) {
        return new ReportedFailure(
                FunctionFailure.fault(
                        "the outcome of the step is unknown, because '"
                                + function.value()
                                + "' "
                                + predicate,
                        StepTry.UNKNOWN));
    }

    private boolean touches(MpregTouches.Scope scope) {
        return declared.touches().equals(Optional.of(scope));
    }
}
