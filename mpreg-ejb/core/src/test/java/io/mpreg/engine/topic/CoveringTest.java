package io.mpreg.engine.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mpreg.wire.name.SegmentMatcher;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares covering and overlapping with the enumerated sets of topics. */
@Tag("slow")
class CoveringTest {
    private static final List<String> SEGMENTS = List.of("a", "b", "*", "#");

    @Test
    void allShortPatternsAgreeWithEnumeration() {
        compare(words(SEGMENTS, 4), words(List.of("a", "b", "x"), 8));
    }

    @Test
    void randomLongerPatternsAgreeWithEnumeration() {
        List<String> all = words(List.of("a", "*", "#"), 7);
        compare(
                new Random(1).ints(400, 0, all.size()).mapToObj(all::get).toList(),
                words(List.of("a", "x"), 13));
    }

    @Test
    void theLongestPatternsAreDecided() {
        TopicPattern hard = TopicPattern.of("#.a" + ".*".repeat(30));
        TopicPattern loose = TopicPattern.of("#.a" + ".#.a".repeat(15));
        assertTrue(hard.covers(hard));
        assertFalse(hard.covers(loose));
        assertTrue(hard.overlaps(loose));
    }

    private static void compare(List<String> texts, List<String> topics) {
        List<TopicPattern> patterns = texts.stream().map(TopicPattern::of).toList();
        List<BitSet> matched = new ArrayList<>();
        for (String pattern : texts) {
            BitSet set = new BitSet();
            for (int i = 0; i < topics.size(); i++) {
                set.set(i, SegmentMatcher.matches(pattern, topics.get(i)));
            }
            matched.add(set);
        }
        for (int i = 0; i < patterns.size(); i++) {
            for (int j = 0; j < patterns.size(); j++) {
                TopicPattern outer = patterns.get(i);
                TopicPattern inner = patterns.get(j);
                BitSet uncovered = (BitSet) matched.get(j).clone();
                uncovered.andNot(matched.get(i));
                assertEquals(
                        uncovered.isEmpty(), outer.covers(inner), () -> outer + " covers " + inner);
                assertEquals(
                        matched.get(i).intersects(matched.get(j)),
                        outer.overlaps(inner),
                        () -> outer + " overlaps " + inner);
            }
        }
    }

    private static List<String> words(List<String> segments, int longest) {
        List<String> all = new ArrayList<>(segments);
        for (int i = 0; all.get(i).length() < 2 * longest - 1; i++) {
            for (String segment : segments) {
                all.add(all.get(i) + "." + segment);
            }
        }
        return all;
    }
}
