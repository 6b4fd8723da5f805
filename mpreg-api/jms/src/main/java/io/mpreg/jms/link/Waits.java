package io.mpreg.jms.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.jms.error.JmsAction;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * The ways in which the provider blocks.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class Waits {

    /** A bound for stages that a node may leave incomplete when it stops. */
    public static final Duration LONGEST = Duration.ofSeconds(45);

    private Waits() {}

    /**
     * Waits for a stage. An interrupt is kept for later: a settlement must not be cut short.
     *
     * @throws MpregException if the stage fails, or takes longer than {@link #LONGEST}
     */
    public static <T> T result(CompletionStage<T> stage) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return stage.toCompletableFuture()
                            .get(LONGEST.toMillis(), TimeUnit.MILLISECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException e) {
            throw typed(e);
        } catch (TimeoutException e) {
            throw MpregException.of(
                    ErrorCode.TIMED_OUT, "the node has not answered; see its log", Map.of(), e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for a condition on a monitor that the caller holds. An interrupt is kept for later. */
    public static void until(Object monitor, BooleanSupplier condition) {
        boolean interrupted = false;
        while (!condition.getAsBoolean()) {
            try {
                monitor.wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs a step that an earlier interrupt must not fail, and keeps that interrupt for later. */
    public static void despiteInterrupt(Runnable step) {
        boolean interrupted = Thread.interrupted();
        try {
            step.run();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Runs all steps despite an interrupt, and then throws the first failure, if there is one. */
    public static void each(List<? extends JmsAction> steps) throws JMSException {
        JMSException first = null;
        for (JmsAction step : steps) {
            boolean interrupted = Thread.interrupted();
            try {
                step.run();
            } catch (JMSException | RuntimeException e) {
                if (first == null) {
                    first = JmsErrors.of(e);
                } else {
                    first.addSuppressed(e);
                }
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** Returns the failure of an interrupted wait, and keeps the interrupt. */
    public static MpregException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return MpregException.of(
                ErrorCode.CANCELLED, "the thread was interrupted while it waited", Map.of(), e);
    }

    /** Returns the failure of a stage without its wrappers. */
    public static MpregException typed(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof MpregException known
                ? known
                : MpregException.of(
                        ErrorCode.INTERNAL, "the client failed: " + cause, Map.of(), cause);
    }

    /** Returns whether a failure only says that the node, or a queue's owner, is away for now. */
    public static boolean isAbsence(MpregException failure) {
        return failure.code() == ErrorCode.UNAVAILABLE
                || failure.code() == ErrorCode.TIMED_OUT
                || JmsErrors.isOpenBreaker(failure);
    }
}
