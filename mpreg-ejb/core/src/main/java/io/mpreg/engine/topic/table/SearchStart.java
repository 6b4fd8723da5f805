package io.mpreg.engine.topic.table;

/**
 * The starting point of a search: the root, or edges below it that {@link LevelCompression} chose.
 *
 * <p><b>Threads.</b> Immutable.
 */
final class SearchStart {

    private final int version;
    private final int depth;
    private final boolean root;

    /** The shapes of the edges; first those that begin with a '*'. */
    private final int[] shapes;

    private final int stars;

    /** The {@link SearchPath} link of each edge. */
    private final long[] links;

    private SearchStart(int version, int depth, boolean root, int[] shapes) {
        this.version = version;
        this.depth = depth;
        this.root = root;
        this.shapes = shapes;
        this.links = new long[shapes.length];
        int begin = 0;
        for (int i = 0; i < shapes.length; i++) {
            begin += LevelCompression.beginsWithStar(shapes[i]) ? 1 : 0;
            links[i] = SearchPath.first(shapes[i], LevelCompression.taken(shapes[i]) < depth);
        }
        this.stars = begin;
    }

    /** Returns a start at the root. */
    static SearchStart atRoot(int version) {
        return new SearchStart(version, 0, true, new int[0]);
    }

    /**
     * Returns a start below the root.
     *
     * @param depth the number of skipped levels
     * @param shapes the start shapes as bits, including the root's if a pattern ends there
     */
    static SearchStart below(int version, int depth, int shapes) {
        int edges = shapes & ~(1 << LevelCompression.ROOT);
        int[] list = new int[Integer.bitCount(edges)];
        int n = 0;
        for (int star = 1; star >= 0; star--) {
            for (int rest = edges; rest != 0; rest &= rest - 1) {
                int shape = Integer.numberOfTrailingZeros(rest);
                if (LevelCompression.beginsWithStar(shape) == (star == 1)) {
                    list[n++] = shape;
                }
            }
        }
        return new SearchStart(version, depth, edges != shapes, list);
    }

    /** Returns the number of pattern moves before this start was chosen. */
    int version() {
        return version;
    }

    /** Returns the number of skipped levels. */
    int depth() {
        return depth;
    }

    /** Returns whether the search must visit the root. */
    boolean root() {
        return root;
    }

    /**
     * Returns the number of start edges.
     *
     * @param literals 0 if the root has no child for the topic's first segment
     */
    int edges(int literals) {
        return literals == 0 ? stars : shapes.length;
    }

    int shape(int index) {
        return shapes[index];
    }

    long link(int index) {
        return links[index];
    }
}
