package io.mpreg.api.federation;

/**
 * The choice among several paths to a cluster.
 *
 * @since 0.2
 */
public enum HopStrategy {
    /** The path with the fewest links. */
    SHORTEST_PATH,
    /** The path with the lowest measured latency. */
    LOWEST_LATENCY,
    /** Several paths in turn, by their load. */
    LOAD_BALANCED,
    /** Two disjoint paths at once; the later copy is dropped on arrival. */
    REDUNDANT_PATHS
}
