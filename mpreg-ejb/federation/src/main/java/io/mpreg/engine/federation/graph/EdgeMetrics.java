package io.mpreg.engine.federation.graph;

/**
 * The measurements of one direction of a link.
 *
 * @param latency half the round trip in milliseconds
 * @param jitter the mean deviation of the latency in milliseconds
 * @param reliability the long-term share of answered heartbeats
 * @param loss the recent share of unanswered heartbeats
 * @param utilisation the used share of the link's capacity
 * @param unsteady whether the link is held down or damped
 */
record EdgeMetrics(
        double latency,
        double jitter,
        double reliability,
        double loss,
        double utilisation,
        boolean unsteady) {

    double weight() {
        return latency * (1 + 2 * utilisation) + (1 - reliability) * 50 + loss * 100 + jitter * 0.5;
    }

    /** Returns whether routes use the link only if there is no other way. */
    boolean isAvoided() {
        return unsteady || reliability < 0.3 || utilisation > 0.95;
    }

    /** Returns whether the change since the last announcement is worth another. */
    boolean differsFrom(EdgeMetrics announced) {
        return isAvoided() != announced.isAvoided()
                || (!unsteady
                        && Math.abs(weight() - announced.weight())
                                > Math.max(1, announced.weight() / 4));
    }
}
