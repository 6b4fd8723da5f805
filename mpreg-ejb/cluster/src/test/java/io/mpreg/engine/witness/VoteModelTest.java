package io.mpreg.engine.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.witness.VoteModel.Restore;
import io.mpreg.engine.witness.VoteModel.Without;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The safety of the protocol. {@code -Dvote.model=3,2,2} sets the bounds of turn, term and log. */
@Tag("slow")
class VoteModelTest {
    @ParameterizedTest
    @CsvSource({"NEVER, '3,2,1'", "WHEN_SEEN, '4,0,0'"})
    void noOrderOfEventsBreaksRaft(Restore restore, String quick) {
        int[] bounds =
                Stream.of(System.getProperty("vote.model", quick).split(","))
                        .mapToInt(Integer::parseInt)
                        .toArray();
        VoteModel model = new VoteModel(bounds[0], bounds[1], bounds[2], restore, Without.NOTHING);

        assertThat(model.search()).isEmpty();
        assertThat(model.highestCast()).isGreaterThanOrEqualTo(bounds[0] - 1);
        System.out.println(
                restore + " " + Arrays.toString(bounds) + ": " + model.states() + " states");
    }

    @Test
    void aClaimThatIsForgottenBeforeTheLoserHasSeenItSplitsThePair() {
        assertThat(new VoteModel(1, 0, 0, Restore.ANY_TIME, Without.NOTHING).search())
                .startsWith("both cast, apart")
                .contains("restored");
    }

    @ParameterizedTest
    @CsvSource({
        "MARKS, NEVER, 1, two leaders in a term",
        "CURRENT_TERM_IN_MARKS, NEVER, 1, two leaders in a term",
        "MARKS_AFTER_CASTING, NEVER, 1, two leaders in a term",
        "LOWER_CLAIMS, WHEN_SEEN, 0, the nodes stay apart",
        "ONE_DATABASE, NEVER, 0, both cast",
        "STARTING_UNARMED, WHEN_SEEN, 0, both cast",
        "MEMORY_OF_THE_ROW, WHEN_SEEN, 0, both cast",
        "MEMORY_OF_A_LOST_CLAIM, WHEN_SEEN, 0, both cast"
    })
    void eachRuleIsNeeded(Without rule, Restore restore, int terms, String violation) {
        assertThat(new VoteModel(3, terms, 0, restore, rule).search()).startsWith(violation);
    }
}
