package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.stream.StreamPosition;
import io.mpreg.cli.terminal.PositionText;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StreamCommandsTest extends ScriptedNode {
    private static final String STREAM =
            "{'queue':'s','ready':1,'dead':2,'firstOffset':10,'nextOffset':40,'groups':["
                    + "{'group':'','offset':39,'lag':1,'missed':0},"
                    + "{'group':'g\\u001b[2J','offset':10,'lag':30,'missed':7}]}";
    private static final String SENT = "'sentAt':'2026-01-31T08:30:00Z'";

    @ParameterizedTest
    @CsvSource({
        "First, FIRST",
        "next, NEXT",
        "0, offset 0",
        "20260131, offset 20260131",
        "1h 30m ago, time 2026-01-31T22:00:00Z",
        "99999999999d, time 1970-01-01T00:00:00Z",
        "2026-01-30, time 2026-01-29T22:00:00Z",
        "00:45, time 2026-01-31T22:45:00Z",
        "2026-01-31 14:00:01.5, time 2026-01-31T12:00:01.500Z",
        "23:00Z, time 2026-01-31T23:00:00Z",
        "2026-01-31t14:00z, time 2026-01-31T14:00:00Z",
        "2026-01-31T14:00-05:00, time 2026-01-31T19:00:00Z"
    })
    void aPositionIsReadByTheLocalClock(String typed, String position) {
        Clock clock = Clock.fixed(Instant.parse("2026-01-31T23:30:00Z"), ZoneOffset.ofHours(2));
        assertThat(PositionText.parse(typed, clock).map(StreamPosition::toString))
                .contains(position);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "read s --from=",
                "read s --from=-1",
                "read s --from 1.5",
                "read s --from 2026-02-31",
                "read s --from 25:00",
                "read s --from Z",
                "read s --limit 0",
                "seek s -y",
                "seek s --to first --group= -y",
                "rm-group s --group= -y",
                "consume s --group=",
                "create s retainBytes=lots",
                "create s retainBytes=0",
                "create s retainBytes=999999999999TB",
                "create s retainBytes=10 GB",
                "create s retainMs=6M",
                "create s retainMs=soon"
            })
    void wrongUseSendsNothing(String line) {
        assertThat(run(("queue " + line).split(" ")).exit()).isEqualTo(2);
        assertThat(requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10GiB,10737418240", "10 GB,10000000000", "1.5k,1536", "7,7"})
    void aRetentionIsTypedWithUnits(String size, long bytes) {
        replies.add(STREAM);
        run("queue", "configure", "s", "retainMs=7d", "retainBytes=" + size);
        assertThat(requests.get(0))
                .contains("{\"retainMs\":604800000,\"retainBytes\":" + bytes + "}");
    }

    @Test
    void theGroupsAreATableWhoseNamesStayText() {
        replies.add(STREAM);
        assertThat(run("queue", "show", "s").out())
                .containsPattern("nextOffset +40")
                .containsPattern("\\(default\\) +39 +1 +0")
                .containsPattern("g\\\\u001b\\[2J +10 +30 +7")
                .doesNotContain("\033", "{");
    }

    @Test
    void aReadGoesOnOverEmptyPagesAndSaysThatItsStartWasAdjusted() {
        replies.addAll(
                List.of(
                        "{'items':[],'cursor':'20','next':20,'adjusted':true}",
                        "{'items':[{'offset':25,"
                                + SENT
                                + ",'payload':{'text':'\\u001b[2J'}}],'cursor':'26','next':26,'adjusted':false}"));
        Result result =
                run("queue", "read", "s", "--from", "3", "--pattern", "a.#", "--limit", "1");
        assertThat(requests.get(0)).contains("/queues/s/stream?offset=3", "pattern=a.%23");
        assertThat(requests.get(1)).contains("cursor=20", "pattern=a.%23");
        assertThat(result.out()).contains("25", "\\u001b[2J").doesNotContain("\033");
        assertThat(result.err()).contains("outside the retained", "--from 26");
    }

    @Test
    void aReadFromTheEndOfAnOrdinaryQueueSaysThatItIsNoStream() {
        replies.addAll(List.of("{'queue':'q'}", "{'items':[]}"));
        assertThat(run("queue", "read", "q", "--from", "next").err())
                .contains("MPREG-1400", "is no stream");
    }

    @Test
    void theQuestionBeforeAGroupIsDeletedNamesItsDeadLetters() {
        replies.add(STREAM);
        assertThat(run("queue", "rm-group", "s").err()).contains("with its dead letters");
    }

    @Test
    void aGroupOfAnOrdinaryQueueIsDeletedToo() {
        replies.addAll(List.of("{'queue':'q'}", "{'deleted':true}"));
        input = "old";
        Result result = run("queue", "rm-group", "q", "--group=old");
        assertThat(result.err()).contains("with the messages that wait for it");
        assertThat(result.out()).isEqualTo("Deleted group old of q.");
    }

    @Test
    void aSeekAsksFirstAndSaysWhereTheGroupGoesOn() {
        replies.addAll(List.of(STREAM, STREAM, "{'offset':10,'adjusted':true}"));
        input = "n";
        assertThat(run("queue", "seek", "s", "--to", "3").exit()).isEqualTo(1);
        input = "y";
        Result result = run("queue", "seek", "s", "--to", "3");
        assertThat(result.err()).contains("from offset 39 to offset 3", "nearest is offset 10");
        assertThat(result.out()).isEqualTo("Moved the default group of s to offset 10.");
        assertThat(requests).hasSize(3).last().asString().contains("{\"from\":{\"offset\":3}}");
    }

    @Test
    void aSeekSaysThatItCreatesAMissingGroup() {
        replies.addAll(List.of(STREAM, "{'offset':40,'adjusted':false}"));
        input = "y";
        Result result = run("queue", "seek", "s", "--group", "new", "--to", "next");
        assertThat(result.err()).contains("This creates group new of s").doesNotContain("nearest");
        assertThat(result.out()).isEqualTo("Created group new of s at offset 40.");
    }

    @Test
    void onlyAGroupThatExistsIsDeletedAndOnlyWithItsName() {
        replies.addAll(List.of("{'queue':'s'}", STREAM, STREAM, STREAM, "{'deleted':true}"));
        assertThat(run("queue", "rm-group", "s", "-y").err()).contains("is no stream");
        assertThat(run("queue", "rm-group", "s", "--group", "x", "-y").err())
                .contains("MPREG-1404");
        input = "y";
        assertThat(run("queue", "rm-group", "s").exit()).isEqualTo(1);
        assertThat(requests).allMatch(request -> request.startsWith("GET"));
        input = "s";
        assertThat(run("queue", "rm-group", "s").exit()).isZero();
        assertThat(requests)
                .last()
                .asString()
                .startsWith("POST /mpreg/api/v1/queues/s/groups/delete");
    }

    @ParameterizedTest
    @CsvSource({"purge,30 messages", "rm,32 messages"})
    void theQuestionBeforeALossCountsAllThatIsRetained(String verb, String loss) {
        replies.add(STREAM);
        assertThat(run("queue", verb, "s").err()).contains(loss);
    }
}
