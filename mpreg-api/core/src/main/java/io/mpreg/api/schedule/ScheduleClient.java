package io.mpreg.api.schedule;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The schedules of a cluster. Each due time of a schedule becomes one message in the whole cluster,
 * with the headers {@link #DUE} and {@link #SCHEDULE}.
 *
 * <pre>{@code
 * mpreg.schedules().put(
 *         ScheduleSpec.of("nightly").cron("0 3 * * *").zone("Europe/Berlin").queue("reports"));
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Transactions.</b> A change takes effect at once, whatever becomes of the caller's
 * transaction.
 *
 * <p><b>Failure.</b> Schedules fire only while the registry has its majority. Without it, a change
 * is provisional or fails with {@link io.mpreg.api.ErrorCode#UNAVAILABLE}, as that of a queue does.
 * A user needs the action {@code schedule} on the name and the right to send to the schedule's
 * queue or to publish on its topic, and {@code administer} for the schedule of another user;
 * otherwise a change fails with {@link io.mpreg.api.ErrorCode#FORBIDDEN}.
 *
 * @since 0.3
 */
public interface ScheduleClient {

    /** The header with the due time of a message, in ISO-8601. */
    String DUE = "mpreg.due";

    /** The header with the name of the schedule that sent a message. */
    String SCHEDULE = "mpreg.schedule";

    /**
     * Creates a schedule, or replaces the one with its name. A pause stays. If the due times
     * change, the new ones count from now.
     *
     * @return whether the name is new
     * @throws io.mpreg.api.MpregRequestException if a field is invalid
     */
    boolean put(ScheduleSpec spec);

    /**
     * States all schedules that an application declares. Each is put, and an unchanged one keeps
     * its state, so every node may call this at every start. The schedules that the application
     * declared earlier and now lacks go on, but are logged and marked as {@link
     * ScheduleInfo#undeclared}.
     *
     * @return the names of those undeclared schedules
     */
    List<String> declare(String application, List<ScheduleSpec> specs);

    /**
     * Removes a schedule. Messages that it has sent stay.
     *
     * @return whether it existed
     */
    boolean remove(String schedule);

    /**
     * Pauses a schedule. The due times of a pause are not missed, and are never sent.
     *
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#NOT_FOUND}
     */
    void pause(String schedule);

    /**
     * Ends the pause of a schedule, if it has one. The schedule goes on from now, even if it was
     * behind when it was paused.
     *
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#NOT_FOUND}
     */
    void resume(String schedule);

    /**
     * Sends one additional message of a schedule now, even if the schedule is paused or its
     * previous message is unfinished.
     *
     * @return the message's due time
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#NOT_FOUND}
     */
    Instant run(String schedule);

    /** Returns a schedule, if it exists. */
    Optional<ScheduleInfo> find(String schedule);

    /** Returns the schedules in the order of their names. */
    List<ScheduleInfo> list();
}
