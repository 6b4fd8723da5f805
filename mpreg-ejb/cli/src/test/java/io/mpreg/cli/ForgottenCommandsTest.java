package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForgottenCommandsTest extends ScriptedNode {
    private static final String WORK =
            "{'items':[{'kind':'STREAM','id':'m1','source':'orders','group':'billing','orderingKey':'k\\u001b[2J',"
                    + "'committedAt':'2026-01-31T08:30:01Z','sent':[{'id':'m2','destination':'SEND mail'}]}]}";
    private static final String SUMMARIES =
            "{'items':[{'application':'shop','from':'2026-01-31T08:30:00Z','until':'2026-01-31T08:30:05Z',"
                    + "'unnamed':true,'messages':5,'steps':1,'redelivered':3,'reports':4}]}";
    private static final String PLAN =
            "{'groups':[{'queue':'orders','group':'billing','messages':3,'sends':2}]}";

    @Test
    void theListHasTheWorkItsSendsAndTheSpanOfUnnamedCommits() {
        replies.addAll(List.of(WORK, WORK, SUMMARIES));
        Result result = run("outbox", "forgotten", "shop");
        assertThat(result.out())
                .containsPattern("STREAM +m1 +orders +billing +k\\\\u001b")
                .containsPattern("m1 +m2 +SEND mail")
                .doesNotContain("\033");
        assertThat(result.err()).contains("between 2026-01-31T08:30:00Z and 2026-01-31T08:30:05Z");
    }

    @Test
    void aRedeliverySaysThatItSendsAgainAndADryRunOnlyCounts() {
        replies.add(PLAN);
        assertThat(run("outbox", "redeliver", "shop", "--dry-run").out())
                .contains(
                        "3 messages of stream 'orders' to group 'billing'",
                        "sends again",
                        "2 sends");
        assertThat(requests).singleElement().asString().contains("\"dryRun\":true");
    }

    @Test
    void aRedeliverySaysWhatItHasLeftOut() {
        replies.addAll(
                List.of(
                        PLAN,
                        "{'groups':[{'queue':'orders','group':'billing','redelivered':2,'gone':1,'moved':0}]}"));
        Result result = run("outbox", "redeliver", "shop", "--group", "billing", "-y");
        assertThat(requests.get(1)).contains("{\"group\":\"billing\"}");
        assertThat(result.out()).containsPattern("orders +billing +2 +1 +0");
        assertThat(result.err()).contains("Some are left", "sends again");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16"})
    void aFileOfIdsOrKeysChoosesTheMessages(String encoding) throws IOException {
        Path file = home.resolve("orders.csv");
        Files.writeString(
                file, " id\r\n\r\n  Zo\u00eb \r\n\"7\"\r\nm3\r\n", Charset.forName(encoding));
        replies.addAll(
                List.of(
                        "{'items':[{'kind':'STREAM','id':'M1','orderingKey':'Zo\u00eb'},{'kind':'STREAM','id':'M2','orderingKey':'7'},"
                                + "{'kind':'STREAM','id':'M3'},{'kind':'STREAM','id':'M4'},{'kind':'STREAM','id':'M5','orderingKey':'70'}]}",
                        PLAN));

        Result result = run("outbox", "redeliver", "shop", "--only", file.toString(), "--dry-run");

        assertThat(requests.getLast()).contains("\"ids\":[\"M1\",\"M2\",\"M3\"]");
        assertThat(result.err()).contains("names 3 of the 5 forgotten messages");
    }

    @Test
    void anEmptyInputChoosesNoMessage() {
        replies.addAll(List.of(WORK, "{'groups':[]}"));
        run("outbox", "redeliver", "shop", "--only", "-", "-y");
        assertThat(requests.getLast()).contains("\"ids\":[]");
    }

    private static String page(int offset, String key) {
        return "{'messages':[{'id':'M%d','orderingKey':'%s'}],'next':%d}"
                .formatted(offset, key, offset + 1);
    }

    @Test
    void aRangeIsCountedFirstAndThenOnlyTheFilesMessagesComeAgain() throws IOException {
        Path file = Files.writeString(home.resolve("orders.txt"), "zoe\n");
        List<String> pages = List.of(page(0, "ann"), page(1, "zoe"));
        replies.add("{'nextOffset':2}");
        replies.addAll(pages);
        replies.addAll(pages);
        replies.add(page(1, "zoe"));

        Result result =
                run(
                        "queue",
                        "redeliver",
                        "orders",
                        "--from",
                        "first",
                        "--only",
                        file.toString(),
                        "-y");

        assertThat(result.out()).contains("Redelivered 1 message to the default group of orders");
        assertThat(requests.stream().skip(1).filter(one -> !one.contains("dryRun")))
                .singleElement()
                .asString()
                .contains("\"from\":{\"offset\":1}", "\"before\":2", "\"ids\":[\"M1\"]");
    }

    @Test
    void theDryRunOfARangeSaysWhatTheInboxNoLongerStops() {
        replies.addAll(List.of("{'nextOffset':2}", page(0, "ann"), page(1, "zoe")));
        assertThat(run("queue", "redeliver", "orders", "--from", "0", "--dry-run").out())
                .contains("2 messages", "older than its retention");
        assertThat(requests).hasSize(3);
    }

    @Test
    void aMistypedGroupIsNoFinishedRepair() {
        replies.addAll(List.of("{'groups':[]}", WORK, "{'groups':[]}", WORK));
        Result mistyped = run("outbox", "redeliver", "shop", "--group", "biling", "-y");
        assertThat(mistyped.exit()).isOne();
        assertThat(mistyped.err()).contains("no message of such a stream and group");
        assertThat(run("outbox", "redeliver", "shop", "--group", "billing", "-y").exit()).isZero();
    }

    @Test
    void aRangeWithoutAMessageFailsWithItsCause() throws IOException {
        replies.addAll(List.of("{'nextOffset':1}", "{'messages':[],'next':1}"));
        Result future = run("queue", "redeliver", "orders", "--from", "2999-01-01T00:00", "-y");
        assertThat(future.exit()).isOne();
        assertThat(future.err()).contains("choose an earlier position");

        Path file = Files.writeString(home.resolve("orders.csv"), "ann;paid\n");
        replies.addAll(List.of("{'nextOffset':1}", page(0, "ann")));
        assertThat(
                        run(
                                        "queue",
                                        "redeliver",
                                        "orders",
                                        "--from",
                                        "0",
                                        "--only",
                                        file.toString())
                                .err())
                .contains("names none of the 1 message", "on each line");
    }

    @Test
    void aDismissalDeletesOnlyTheListThatItHasDescribed() {
        replies.addAll(List.of(WORK, SUMMARIES));
        assertThat(run("outbox", "dismiss", "shop", "--dry-run").out())
                .contains("2 messages and 1 step");
        replies.addAll(List.of(WORK, SUMMARIES, "{'reports':4}"));
        assertThat(run("outbox", "dismiss", "shop", "-y").exit()).isZero();
        assertThat(requests.getLast()).contains("DELETE", "/shop?reports=4");
    }
}
