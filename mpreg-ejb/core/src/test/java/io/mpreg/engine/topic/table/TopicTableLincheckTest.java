package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Arrays;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.StressOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Adding, removing and finding one pair each is linearizable, also where leaves become inner nodes
 * and back meanwhile.
 */
@Param(name = "pattern", gen = IntGen.class, conf = "0:5")
@Tag("slow")
public class TopicTableLincheckTest {

    private static final String[] TEXTS = {"a", "a.b", "a.b.c", "a.b.d", "a.b.c.e.f", "g"};

    private final InspectedTable<String> table = new InspectedTable<>();

    @Operation
    public boolean add(@Param(name = "pattern") int pattern) {
        return table.add(TopicPattern.of(TEXTS[pattern]), "value");
    }

    @Operation
    public boolean remove(@Param(name = "pattern") int pattern) {
        return table.remove(TopicPattern.of(TEXTS[pattern]), "value");
    }

    @Operation
    public boolean matches(@Param(name = "pattern") int pattern) {
        return table.matches(TopicName.of(TEXTS[pattern]));
    }

    @Operation
    public int count(@Param(name = "pattern") int pattern) {
        return table.count(TopicName.of(TEXTS[pattern]));
    }

    @Test
    void isLinearizable() {
        new StressOptions()
                .threads(3)
                .actorsPerThread(4)
                .actorsBefore(3)
                .iterations(10)
                .invocationsPerIteration(1000)
                .sequentialSpecification(Specification.class)
                .check(TopicTableLincheckTest.class);
    }

    /** The sequential specification of the table. */
    public static final class Specification {
        private final boolean[] stored = new boolean[TEXTS.length];

        public boolean add(int pattern) {
            boolean added = !stored[pattern];
            stored[pattern] = true;
            return added;
        }

        public boolean remove(int pattern) {
            boolean removed = stored[pattern];
            stored[pattern] = false;
            return removed;
        }

        public boolean matches(int pattern) {
            return stored[pattern];
        }

        public int count(int pattern) {
            return stored[pattern] ? 1 : 0;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Specification that && Arrays.equals(stored, that.stored);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(stored);
        }
    }
}
