package io.mpreg.engine.rpc.collect;

import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.topic.TopicPattern;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The choice of a pattern that can take the place of several, and matches few other topics. */
final class PatternJoin {

    /** The number of pairs that a join has to stand for to be worth one more wildcard. */
    private static final double PAIRS_PER_WILDCARD = 8;

    // In wildcards.
    private static final int COST_OF_TAIL = 3;
    private static final int COST_OF_FIRST_SEGMENT = 3;

    private PatternJoin() {}

    /**
     * Returns a pattern that includes two or more of these, of which two must be of one {@link
     * PatternSet#realm}.
     */
    static TopicPattern best(List<TopicPattern> patterns) {
        List<String[]> split = patterns.stream().map(one -> one.value().split("\\.", -1)).toList();
        Map<String, Double> worth = new TreeMap<>();
        for (int i = 0; i < patterns.size(); i++) {
            String realm = PatternSet.realm(patterns.get(i).value());
            for (int j = 0; j < i; j++) {
                if (realm.equals(PatternSet.realm(patterns.get(j).value()))) {
                    List<String> join = join(split.get(i), split.get(j));
                    worth.merge(
                            String.join(".", join),
                            Math.pow(PAIRS_PER_WILDCARD, -cost(join)),
                            Double::sum);
                }
            }
        }
        return TopicPattern.of(
                Collections.max(worth.entrySet(), Map.Entry.comparingByValue()).getKey());
    }

    /* Patterns of one shape differ in places; any others in their whole rest. */
    private static List<String> join(String[] one, String[] other) {
        List<String> join = new ArrayList<>();
        for (int i = 0; i < Math.min(one.length, other.length); i++) {
            boolean same = one[i].equals(other[i]);
            if (!same
                    && (one.length != other.length || one[i].equals("#") || other[i].equals("#"))) {
                join.add("#");
                return join;
            }
            join.add(same ? one[i] : "*");
        }
        if (one.length != other.length) {
            join.add("#");
        }
        return join;
    }

    private static int cost(List<String> join) {
        String first = join.get(0);
        return Collections.frequency(join, "*")
                + COST_OF_TAIL * Collections.frequency(join, "#")
                + (first.equals("*") || first.equals("#") ? COST_OF_FIRST_SEGMENT : 0);
    }
}
