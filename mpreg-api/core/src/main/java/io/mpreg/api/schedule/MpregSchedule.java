package io.mpreg.api.schedule;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method of a CDI bean at each due time, once in the cluster.
 *
 * <pre>
 * &#64;MpregSchedule(cron = "0 3 * * *", zone = "Europe/Berlin")
 * public void closeTheDay(ZonedDateTime due) { ... }
 * </pre>
 *
 * <p>The method has no parameter, or the due time as an {@link java.time.Instant} or a {@link
 * java.time.ZonedDateTime}. Each due time is a message in the schedule's own queue, and the method
 * is a {@linkplain io.mpreg.api.queue.MpregConsumer consumer} of that queue on every node.
 *
 * <p>{@link #cron}, {@link #every} and {@link #zone} may contain <code>${key}</code> or <code>
 * ${key:default}</code>, for a value of the application's configuration.
 *
 * <p><b>Threads.</b> One call at a time on each node, with a request context.
 *
 * <p><b>Transactions.</b> As for a consumer: with {@link io.mpreg.api.jta.TransactionMode#JOIN} the
 * method runs in a transaction, and the inbox skips a due time whose work has committed.
 *
 * <p><b>Failure.</b> A run that throws, or whose node fails, is repeated with the same due time,
 * and becomes a dead letter after its last retry. An invalid annotation keeps the application from
 * starting.
 *
 * @since 0.3
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregSchedule {

    /**
     * The prefix that makes a schedule's name the name of its queue. Such a queue gets three
     * replicas if three nodes, or two with a witness, run when it is created. If it has none and
     * its node fails, it begins empty on another node at once.
     */
    String QUEUES = "mpreg-schedule.";

    /**
     * The due times as five fields of cron, six with seconds first, or a word such as
     * {@code @daily}. A dash here or in {@link #every} turns the schedule off.
     */
    String cron() default "";

    /** The time between due times, such as {@code 15m}; instead of {@link #cron}. */
    String every() default "";

    /** The time zone of {@link #cron}. */
    String zone() default ScheduleSpec.DEFAULT_ZONE;

    /**
     * The schedule's name in the cluster; empty for the full name of the bean's class and the
     * method. Give one to keep the schedule when the method is renamed.
     */
    String name() default "";

    /** The treatment of due times at which the cluster could not send. */
    MissedPolicy missed() default MissedPolicy.ONCE;

    /**
     * The treatment of a due time while the previous run waits, runs or awaits a retry. {@link
     * MissedPolicy#ALL} needs {@code ALLOW}.
     */
    OverlapPolicy overlap() default OverlapPolicy.SKIP;

    /** The number of retries before a run becomes a dead letter; -1 for the queue's. */
    int maxRetries() default -1;

    /** The pause before the first retry, such as {@code 5m}; empty for the queue's. */
    String backoff() default "";

    /**
     * The longest time of a run, such as {@code 2h}; empty for {@code mpreg.client.max-run-time}.
     * After it the run may be repeated on another node, although it is not interrupted.
     */
    String maxRunTime() default "";
}
