package io.mpreg.engine.federation.graph;

/**
 * The smoothed measurements and the flap damping of a link to a neighbour.
 *
 * <table>
 * <caption>The link as other clusters see it</caption>
 * <tr><th>state<th>announced as
 * <tr><td>up<td>steady
 * <tr><td>down<td>withdrawn at once
 * <tr><td>up again for less than the hold-down time<td>unsteady
 * <tr><td>damped<td>unsteady, whether up or down, so that flapping causes no announcements
 * <tr><td>damped, and down for the hold-down time<td>withdrawn
 * </table>
 *
 * <p>As in RFC 2439, each failure adds to a penalty that decays exponentially. Not thread-safe.
 */
final class MeasuredLink {

    private static final double ALPHA = 0.3;
    private static final double LONG_TERM_ALPHA = 0.1;
    private static final double DAMP_ABOVE = 2.5;
    private static final double REUSE_BELOW = 1;
    private static final double MAX_PENALTY = 4;

    private final GraphSettings settings;
    private boolean up;
    private long changedAt;
    private boolean measured;
    private double latency = 1;
    private double jitter;
    private double reliability = 1;
    private double loss;
    private double utilisation;
    private double penalty;
    private long failedAt;
    private boolean damped;

    MeasuredLink(GraphSettings settings) {
        this.settings = settings;
    }

    void up(long now) {
        up = true;
        changedAt = now;
    }

    void down(long now) {
        if (up) {
            double raised = Math.min(MAX_PENALTY, penalty(now) + 1);
            damped = isDamped(now) || raised > DAMP_ABOVE;
            penalty = raised;
            failedAt = now;
            changedAt = now;
            up = false;
        }
    }

    void roundTrip(long nanos) {
        double sample = Math.max(0, nanos) / 2e6;
        if (!measured) {
            measured = true;
            latency = sample;
        }
        jitter += ALPHA * (Math.abs(sample - latency) - jitter);
        latency += ALPHA * (sample - latency);
        heartbeat(1);
    }

    void heartbeatLost() {
        heartbeat(0);
    }

    private void heartbeat(double answered) {
        reliability += LONG_TERM_ALPHA * (answered - reliability);
        loss += ALPHA * (1 - answered - loss);
    }

    void utilisation(double share) {
        utilisation += ALPHA * ((share > 0 ? Math.min(1, share) : 0) - utilisation);
    }

    boolean isUp() {
        return up;
    }

    boolean isDamped(long now) {
        return damped && penalty(now) >= REUSE_BELOW;
    }

    boolean isAnnounced(long now) {
        return up || (isDamped(now) && hasJustChanged(now));
    }

    /** Returns whether the link has been down for so long that its history means nothing. */
    boolean isForgotten(long now) {
        return !up && now - changedAt > settings.ttl().toNanos();
    }

    EdgeMetrics metrics(long now) {
        return new EdgeMetrics(
                latency,
                jitter,
                reliability,
                loss,
                utilisation,
                isDamped(now) || (penalty > 0 && hasJustChanged(now)));
    }

    private boolean hasJustChanged(long now) {
        return now - changedAt < settings.holdDown().toNanos();
    }

    private double penalty(long now) {
        return penalty == 0
                ? 0
                : penalty
                        * Math.pow(0.5, (double) (now - failedAt) / settings.halfLife().toNanos());
    }
}
