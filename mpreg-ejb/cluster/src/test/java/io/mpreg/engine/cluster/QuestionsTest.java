package io.mpreg.engine.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.wire.bin.BinaryReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class QuestionsTest {
    private static final BodyCodec<String> TEXT =
            BodyCodec.binary((text, out) -> out.text(text), BinaryReader::text);
    private static final MemberQuestion<String, String> GREET =
            MemberQuestion.of(FrameType.ADMIN_INQUIRY, TEXT, TEXT);

    private final SimulatedMembers members = new SimulatedMembers(1, 3);
    private final Questions asker = at(0);

    private Questions at(int index) {
        return members.get(index).cluster.questions();
    }

    private void greetAt(int... indexes) {
        for (int index : indexes) {
            at(index)
                    .answerLater(
                            GREET,
                            (from, text) ->
                                    completedFuture(text + " " + from.node() + " from n" + index));
        }
    }

    private void failAt(int index, RuntimeException error) {
        at(index)
                .answer(
                        GREET,
                        Runnable::run,
                        text -> {
                            throw error;
                        });
    }

    private String ask(int index) {
        return asker.await(asker.ask(at(index).self(), GREET, "hello"));
    }

    private MemberAnswers<String> askAll() {
        return asker.await(asker.askAll(GREET, "hello"));
    }

    @Test
    void aMemberAsksItselfAsItAsksAnother() {
        greetAt(0, 1);

        assertThat(ask(0)).isEqualTo("hello n0 from n0");
        assertThat(ask(1)).isEqualTo("hello n0 from n1");
    }

    @Test
    void anErrorCrossesWithItsTypeCodeMessageAndDetails() {
        Map<String, Object> details = Map.of("field", "limit", "most", 7L, "of", List.of("a"));
        failAt(1, MpregException.of(ErrorCode.CONFLICT, "it is taken", details));

        assertThatThrownBy(() -> ask(1))
                .hasMessage("it is taken")
                .isInstanceOfSatisfying(
                        MpregRequestException.class,
                        error -> {
                            assertThat(error.code()).isEqualTo(ErrorCode.CONFLICT);
                            assertThat(error.details()).isEqualTo(details);
                        });
    }

    @Test
    void anErrorWithoutACodeIsInternal() {
        failAt(1, new IllegalStateException("planned"));

        assertThatThrownBy(() -> ask(1))
                .hasMessageContaining("planned")
                .hasFieldOrPropertyWithValue("code", ErrorCode.INTERNAL);
    }

    @Test
    void aQuestionToThisNodeTimesOutToo() {
        asker.answerLater(GREET, (from, text) -> new CompletableFuture<>());

        assertThatThrownBy(() -> ask(0)).isInstanceOf(MpregTimeoutException.class);
    }

    @Test
    void theAnswerOfTheAskingNodeComesFirst() {
        greetAt(0, 1, 2);

        MemberAnswers<String> all = at(1).await(at(1).askAll(GREET, "hello"));

        assertThat(all.byNode().keySet()).containsExactly("n1", "n0", "n2");
        assertThat(all.silent()).isEmpty();
        assertThat(all.notFound("thing", "x").code()).isEqualTo(ErrorCode.NOT_FOUND);
    }

    @Test
    void aListingWaitsForTheDefaultTimeAndNamesTheSilentMember() {
        greetAt(0, 1, 2);
        members.network.pause("n2");

        CompletableFuture<MemberAnswers<String>> all = asker.askAll(GREET, "hello");
        members.advance(2_990);
        assertThat(all).isNotDone();
        members.advance(20);

        assertThat(all).isDone();
        assertThat(all.join().byNode()).containsOnlyKeys("n0", "n1");
        assertThat(all.join().silent()).containsExactly("n2");
        assertThat(all.join().notFound("thing", "x").code()).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void aMemberThatFailsOrHasLeftTheViewIsSilent() {
        greetAt(0, 2);
        failAt(1, MpregException.of(ErrorCode.STORAGE, "planned"));
        FixedStanding.install(members.get(0).cluster, true, "gone", "n0", "n1", "n2");

        assertThat(askAll().silent()).containsExactly("gone", "n1");
    }

    @Test
    void theErrorOfTheAskingNodeFailsAListing() {
        greetAt(1, 2);
        failAt(0, MpregException.of(ErrorCode.FORBIDDEN, "planned"));

        assertThatThrownBy(this::askAll).isInstanceOf(MpregAccessException.class);
    }

    @Test
    void aNodeThatIsAloneAnswersOnTheAskingThread() {
        Questions alone = Questions.of(Optional.empty(), "one");
        alone.answer(GREET, task -> {}, text -> text + "!");

        assertThat(alone.askAll(GREET, "hello").getNow(null).byNode())
                .containsExactly(entry("one", "hello!"));
    }
}
