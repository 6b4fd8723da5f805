package io.mpreg.engine.cluster.spi;

/**
 * The evidence in a database about a node that is not in the view.
 *
 * @param aloneSeconds the time for which it has served alone since this node last had its work
 * @param servesAlone whether it does so now
 */
public record Sighting(String node, Life life, long aloneSeconds, boolean servesAlone) {

    /** The signs of life. Only {@link #ALIVE} proves anything. */
    public enum Life {
        /** This node has no such database, or does not reach it. */
        UNKNOWN,
        /** This node has not looked for long enough. */
        PENDING,
        /** The node has written within the last seconds. */
        ALIVE,
        /** It has not. It is down, has lost the database too, or is of a release before 0.6. */
        SILENT
    }

    /** Returns the sighting of a node of which nothing can be learned. */
    public static Sighting unknown(String node) {
        return new Sighting(node, Life.UNKNOWN, 0, false);
    }

    public boolean isAlive() {
        return life == Life.ALIVE;
    }
}
