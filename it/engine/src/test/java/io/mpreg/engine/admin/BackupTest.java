package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.topic.SubscriptionSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups and restores through REST, on simulated nodes. */
@Tag("slow")
class BackupTest extends BackupFixture {
    private static final Path RELEASED = Path.of("src/test/resources/backup/format-1.backup");

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anEditAndAReleaseAreRestored(int replicas) {
        begin("a", "b", "c");
        send(201, "PUT /queues/work {'replicas':" + replicas + "}");
        String edited = send(200, "POST /queues/work/messages {'payload':1}").text("messageId");
        String delayed =
                send(200, "POST /queues/work/messages {'payload':2,'delayMs':3600000}")
                        .text("messageId");
        send(200, "POST /queues/work/messages/edit {'messageId':'" + edited + "','payload':777}");
        send(200, "POST /queues/work/messages/release {'messageIds':['" + delayed + "']}");
        send(200, "GET /backup");
        assertThat(restore("{'merge':true}")).containsEntry("added", 0L);
        wipe("x");
        assertThat(restore("{}").text("phase")).isEqualTo("DONE");
        assertThat(drain("work")).containsExactly(777, 2);
    }

    /** Makes queues with messages in every state. */
    private void everyState(int replicas) {
        send(
                201,
                "PUT /queues/work {'replicas':"
                        + replicas
                        + ",'maxRetries':5,'backoffMs':60000,'dedupe':'ID','dedupeWindowMs':3600000}");
        send(200, "POST /queues/work/bind {'patterns':['work.#']}");
        for (String options :
                List.of(
                        "0,'dedupeId':'done'",
                        "1,'orderingKey':'k'",
                        "2,'orderingKey':'k'",
                        "3",
                        "4,'delayMs':600000",
                        "5,'ttlMs':20000,'orderingKey':'k'")) {
            send(200, "POST /queues/work/messages {'payload':" + options + "}");
        }
        queues(at)
                .<Integer>consume(
                        ConsumerSpec.of("work").autoAck(false),
                        Integer.class,
                        one -> {
                            if (one.body() == 0) {
                                one.ack();
                            } else if (one.body() == 1) {
                                throw new IllegalStateException("once");
                            }
                        });
        kill("dead", "no VAT number");
        send(201, "PUT /queues/urgent {'type':'PRIORITY'}");
        List.of(1, 9, 5)
                .forEach(
                        n ->
                                send(
                                        200,
                                        "POST /queues/urgent/messages {'payload':"
                                                + n
                                                + ",'priority':"
                                                + n
                                                + "}"));
        send(200, "POST /queues/urgent/pause");
        send(201, "PUT /queues/groups");
        List.of("x", "y").forEach(group -> drain(ConsumerSpec.of("groups").group(group)));
        fill("groups", 0, 2);
        drain(ConsumerSpec.of("groups").group("x"));
        fill("groups", 2, 3);
        send(201, "PUT /queues/log {'replicas':" + replicas + ",'retainBytes':10000000}");
        fill("log", 0, 3);
        send(200, "DELETE /queues/log/messages");
        fill("log", 3, 8);
        queues(at).seek("log", "g", StreamPosition.offset(6));
        send(200, "POST /counters/invoices/add {'by':41}");
        send(200, "POST /locks/leader/acquire {'ttlMs':60000}");
    }

    private void assertEveryState() {
        assertThat(get("/queues/work"))
                .containsEntry("paused", false)
                .containsEntry("delayed", 2L)
                .containsEntry("ready", 3L);
        send(200, "POST /queues/work/messages {'payload':0,'dedupeId':'done'}");
        assertThat(drain("work")).as("the failed message keeps its key").containsExactly(3);
        List<String> later = new ArrayList<>();
        var consumer =
                queues(at)
                        .<Integer>consume(
                                ConsumerSpec.of("work").autoAck(true),
                                Integer.class,
                                one -> later.add(one.body() + "/" + one.attempt()));
        // The pause of 60 s has a jitter of up to a fifth.
        pass(90_000);
        consumer.close();
        assertThat(later).containsExactly("1/2", "2/1");
        assertThat(get("/queues/work")).containsEntry("delayed", 1L);
        assertThat(get("/topics/work.a/receivers").toString()).contains("work.#");
        assertThat(only("/queues/dead/dead-letters").toString()).contains("no VAT number");
        assertThat(get("/queues/urgent")).containsEntry("paused", true);
        send(200, "POST /queues/urgent/resume");
        assertThat(drain("urgent")).containsExactly(9, 5, 1);
        assertThat(drain(ConsumerSpec.of("groups").group("x"))).containsExactly(2);
        assertThat(drain(ConsumerSpec.of("groups").group("y"))).containsExactly(0, 1, 2);
        assertThat(queues(at).read("log", StreamPosition.FIRST, 10).messages())
                .extracting(StreamMessage::offset)
                .containsExactly(3L, 4L, 5L, 6L, 7L);
        assertThat(drain(ConsumerSpec.of("log").group("g"))).containsExactly(6, 7);
        assertThat(get("/counters/invoices")).containsEntry("value", 41L);
        assertThat((Long) send(200, "POST /locks/leader/acquire {'ttlMs':1000}").get("fence"))
                .isGreaterThan(1_000_000L);
    }

    @Test
    void aClusterUnderLoadIsRestoredOnOneNodeAndOnThreeNewOnes() {
        begin("a", "b", "c");
        at = "b";
        everyState(3);
        send(201, "PUT /queues/plain {'maxDepth':100000}");
        send(201, "PUT /queues/safe {'replicas':3,'maxDepth':100000}");
        Map<String, List<Integer>> acknowledged = new HashMap<>();
        for (String queue : List.of("plain", "safe")) {
            fill(queue, 0, 2_500);
            List<Integer> seen = new ArrayList<>();
            acknowledged.put(queue, seen);
            int[] next = {2_500};
            queues("c")
                    .<Integer>consume(
                            ConsumerSpec.of(queue).prefetch(5),
                            Integer.class,
                            one -> {
                                seen.add(one.body());
                                // The depth stays, since a message ends only when the next is
                                // stored.
                                var unused =
                                        queues("c")
                                                .sendAsync(queue, QueueMessage.of(next[0]++))
                                                .thenRun(one::ack);
                            });
        }
        duringDownload = () -> pass(1);
        at = "a";
        assertThat(send(200, "GET /backup")).isEmpty();
        for (String[] ids : List.of(new String[] {"x"}, new String[] {"x", "y", "z"})) {
            wipe(ids);
            assertThat(restore("{}")).containsEntry("phase", "DONE");
            assertThat(get("/queues/safe").row("settings").getOrDefault("replicas", 1L))
                    .isEqualTo((long) ids.length);
            acknowledged.forEach(
                    (queue, seen) -> {
                        List<Integer> restored = drain(queue);
                        assertThat(restored)
                                .as("one moment, in order")
                                .isEqualTo(
                                        range(restored.get(0), restored.get(0) + restored.size()));
                        assertThat(restored.get(0))
                                .as("messages ended during the backup")
                                .isLessThan(seen.size());
                        assertThat(restored.size()).isGreaterThan(2_400);
                    });
            assertEveryState();
        }
    }

    @Test
    void aBackupOfTheFirstFormatIsRestored() throws IOException {
        begin("a");
        file = Files.readAllBytes(RELEASED);
        assertThat(restore("{}")).containsEntry("phase", "DONE");
        assertEveryState();
    }

    @Test
    void definitionsComeBackOnlyWithAllQueues() {
        begin("a");
        fill("saved", 0, 1);
        send(201, "PUT /schedules/nightly {'cron':'0 3 * * *','queue':'reports'}");
        send(200, "GET /backup");
        wipe("x");
        restore("{'queues':['saved']}");
        send(404, "GET /schedules/nightly");
        assertThat(restore("{'merge':true}")).containsEntry("phase", "DONE");
        send(200, "GET /schedules/nightly");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void messagesThatEndAfterTheMomentAreInTheBackup(int replicas) {
        begin("a", "b", "c");
        send(201, "PUT /queues/mail {'replicas':" + replicas + "}");
        fill("mail", 0, 2_100);
        int[] writes = {0};
        // The eighth write is the checksum behind the head of the queue's first block.
        duringDownload =
                () -> {
                    if (++writes[0] == 8) {
                        assertThat(queues("a").purge("mail")).isEqualTo(2_100);
                        fill("mail", -5, 0);
                        // Replicas take a snapshot in this time, and would free the messages.
                        pass(45_000);
                    }
                };
        send(200, "GET /backup");
        wipe("a");
        restore("{}");
        assertThat(drain("mail")).isEqualTo(range(0, 2_100));
    }

    @Test
    void aFileThatIsCutOffOrDamagedAnywhereChangesNothing() throws IOException {
        begin("a");
        fill("mail", 0, 1);
        send(200, "GET /backup?queue=mail");
        send(200, "DELETE /queues/mail");
        byte[] whole = file;
        for (int place = 0; place < whole.length; place += 7) {
            file = Arrays.copyOf(whole, place);
            assertThat(send(400, "POST /restores @")).containsEntry("code", "MPREG-3002");
            file = whole.clone();
            file[place] ^= 4;
            assertThat(send(400, "POST /restores @")).containsEntry("code", "MPREG-3002");
        }
        file = Arrays.copyOf(whole, whole.length + 1);
        assertThat(send(400, "POST /restores @").text("detail")).contains("bytes follow");
        file = whole.clone();
        file[11] = 2;
        CRC32C sum = new CRC32C();
        sum.update(new byte[4]);
        sum.update(file, 0, 12);
        ByteBuffer.wrap(file).putInt(12, (int) sum.getValue());
        assertThat(send(400, "POST /restores @").row("details")).containsEntry("backup", "newer");
        file = whole;
        conditions = Map.of("Content-Length", "9".repeat(17));
        send(507, "POST /restores @");
        assertThat(column("/queues", "queue")).isEmpty();
        assertThat(data.resolve("a/restores")).isEmptyDirectory();
    }

    @Test
    void aFileArrivesInPartsThroughAnyMember() {
        begin("a", "b");
        fill("mail", 0, 3);
        send(200, "GET /backup");
        send(200, "DELETE /queues/mail");
        byte[] whole = file;
        send(507, "POST /restores?size=" + "9".repeat(15));
        String id = send(200, "POST /restores?size=" + whole.length).text("restore");
        String parts = "POST /restores/" + id + "/parts?offset=";

        file = Arrays.copyOf(whole, 100);
        assertThat(send(200, parts + "0 @")).containsEntry("phase", "UPLOADING");
        send(409, "POST /restores/" + id + "/run");
        at = "b";
        file = Arrays.copyOfRange(whole, 100, whole.length);
        assertThat(send(200, parts + "100 @")).containsEntry("phase", "VERIFIED");
        send(409, parts + whole.length + " @");

        assertThat(finish(id, "{}")).containsEntry("phase", "DONE");
        assertThat(drain("mail")).isEqualTo(range(0, 3));
    }

    @ParameterizedTest
    @CsvSource({"1, 4, MPREG-1409", "0, 6, MPREG-1400", "0, 5, MPREG-3002"})
    void aWrongPartEndsItsUpload(int offset, int bytes, String code) {
        begin("a");
        String id = send(200, "POST /restores?size=5").text("restore");
        file = new byte[bytes];

        assertThat(send("POST /restores/" + id + "/parts?offset=" + offset + " @"))
                .containsEntry("code", code);

        send(404, "GET /restores/" + id);
        assertThat(data.resolve("a/restores")).isEmptyDirectory();
    }

    @Test
    void aRestoreThatDoesNotFitIsRefused() {
        keys.put("mpreg.queue.max-dead-letters", "2");
        begin("a");
        kill("dead", "one", "two");
        send(200, "GET /backup");
        keys.put("mpreg.queue.max-dead-letters", "1");
        wipe("a");
        assertThat(send(429, "POST /restores/" + upload() + "/run").text("detail"))
                .contains("max-dead-letters");
        keys.remove("mpreg.queue.max-dead-letters");
        wipe("a");
        for (int i = 0; i < 40; i++) {
            queues("a").send("large", "x".repeat(1 << 18));
        }
        send(200, "GET /backup");
        keys.put("mpreg.journal.segment-size", "1MiB");
        keys.put("mpreg.journal.max-bytes", "8MiB");
        wipe("a");
        send(507, "POST /restores/" + upload() + "/run");
        assertThat(column("/queues", "queue")).isEmpty();
    }

    @Test
    void aQueueWithMessagesTakesOnlyAMergeWhichDoublesNothing() {
        begin("a");
        fill("first", 0, 1);
        fill("mail", 0, 3);
        send(201, "PUT /queues/log {'retainBytes':1000000}");
        fill("log", 0, 2);
        send(200, "GET /backup");
        send(200, "DELETE /queues/first");
        send(200, "DELETE /queues/log/messages");
        fill("mail", 3, 4);
        fill("log", 2, 3);
        send(409, "POST /restores/" + upload() + "/run");
        send(404, "GET /queues/first");
        assertThat(restore("{'merge':true}")).containsEntry("added", 3L);
        assertThat(restore("{'merge':true}")).containsEntry("added", 0L);
        assertThat(restore("{'queues':['mail'],'rename':{'mail':'copy'}}"))
                .containsEntry("added", 3L);
        assertThat(drain("mail")).isEqualTo(range(0, 4));
        assertThat(drain("copy")).isEqualTo(range(0, 3));
        assertThat(queues("a").read("log", StreamPosition.FIRST, 10).messages())
                .extracting(one -> one.payload().text())
                .containsExactly("2", "0", "1");
    }

    @Test
    void aRestoreThatBrokeOffIsRepeatedThroughAnotherNodeWithoutDoubling() {
        begin("a", "b", "c");
        send(201, "PUT /queues/log {'replicas':3,'retainBytes':10000000}");
        fill("log", 0, 10);
        send(201, "PUT /queues/mail {'replicas':3}");
        fill("mail", 0, 2_500);
        send(200, "GET /backup");
        wipe("a", "b", "c");
        String id = upload();
        int[] looks = {0};
        cancelOnceMailHasMessages(id, looks);
        send(200, "POST /restores/" + id + "/run");
        pass(5_000);
        assertThat(get("/queues/mail"))
                .containsEntry("paused", true)
                .containsEntry("ready", 2_048L);
        at = "b";
        RestObject again = restore("{}");
        assertThat(again).containsEntry("phase", "DONE").containsEntry("added", 452L);
        send(409, "POST /restores/" + upload() + "/run");
        assertThat(drain("mail")).isEqualTo(range(0, 2_500));
        assertThat(queues("a").read("log", StreamPosition.FIRST, 99).messages()).hasSize(10);
    }

    @Test
    void aRepetitionRefusesAMessageThatHasLostItsState() {
        begin("a", "b", "c");
        kill("dead", "no VAT number");
        send(201, "PUT /queues/mail {'replicas':3}");
        fill("mail", 0, 2_100);
        send(200, "GET /backup");
        wipe("a", "b", "c");
        String id = upload();
        cancelOnceMailHasMessages(id, new int[1]);
        send(200, "POST /restores/" + id + "/run");
        pass(5_000);
        // The queue now looks as after a crash between the message and its state.
        queues("a").redrive("dead", RedriveSpec.all());

        assertThat(restore("{}").row("error").text("detail")).contains("without its attempts");

        send(200, "DELETE /queues/dead");
        assertThat(restore("{}")).containsEntry("phase", "DONE");
        assertThat(only("/queues/dead/dead-letters").toString()).contains("no VAT number");
    }

    private void cancelOnceMailHasMessages(String id, int[] looks) {
        nodes.network()
                .time()
                .schedule(
                        Duration.ofMillis(1).dividedBy(4),
                        () -> {
                            if (Stream.of("a", "b", "c")
                                    .map(node -> nodes.node(node).queues().gauges().get("mail"))
                                    .anyMatch(mail -> mail != null && mail.ready() > 0)) {
                                send(200, "DELETE /restores/" + id);
                            } else if (looks[0]++ < 40_000) {
                                cancelOnceMailHasMessages(id, looks);
                            }
                        });
    }

    @Test
    void aQueueWhoseOwnerIsAwayOrGoesFailsTheBackup() {
        begin("a", "b", "c");
        at = "c";
        fill("mail", 0, 10);
        at = "a";
        fill("other", 0, 1);
        int[] writes = {0};
        duringDownload =
                () -> {
                    if (++writes[0] == 8) {
                        doors.get("c").close();
                        nodes.kill("c");
                    }
                };
        assertThat(send(200, "GET /backup").text("brokeOff")).contains("MPREG-1503", "mail");
        assertThat(send(400, "POST /restores @").row("details")).containsEntry("backup", "failed");
        pass(15_000);
        assertThat(send(503, "GET /backup").text("detail")).contains("node 'c'");
        assertThat(send(200, "GET /backup?partial=true")).isEmpty();
        assertThat(send(200, "POST /restores @").row("backup"))
                .containsEntry("missing", List.of("mail"))
                .containsEntry("messages", 1L);
        assertThat(send(200, "GET /backup?queue=other")).isEmpty();
        assertThat(send(200, "POST /restores @").row("backup").list("leftOut").toString())
                .contains("node 'c'");
    }

    @Test
    void aPersistentNameIsRestoredAndTheReportNamesWhatIsLeftOut() {
        begin("a");
        var name = SubscriptionSpec.of("news.#").durable("reader").persistent(true);
        nodes.client("a").topics().subscribe(name, Integer.class, one -> {}).close();
        pass(100);
        nodes.client("a").topics().publish("news.a", 7);
        pass(100);
        queues("a").send(queues("a").createTemporary(QueueType.FIFO).name(), 1);
        send(200, "GET /backup");
        wipe("x");
        assertThat(restore("{}").row("backup").list("leftOut").toString())
                .contains("1 messages of a temporary queue on node 'a'");
        List<Integer> got = new ArrayList<>();
        nodes.client("x")
                .topics()
                .<Integer>subscribe(name, Integer.class, one -> got.add(one.body()));
        pass(500);
        assertThat(got).containsExactly(7);
    }

    @Test
    void theReportSaysThatDefinitionsAreHiddenFromTheCaller() {
        keys.put("mpreg.transport.secured", "true");
        keys.put("mpreg.security.rule.pay", "deny all on payroll to user:olga");
        begin("a");
        caller = user("ann", "mpreg-admin");
        send(201, "PUT /schedules/payroll {'cron':'0 3 * * *','topic':'payroll'}");
        send(200, "GET /backup");
        assertThat(send(200, "POST /restores @").row("backup").list("leftOut")).isEmpty();

        caller = OPERATOR;
        send(200, "GET /backup");

        caller = user("ann", "mpreg-admin");
        assertThat(send(200, "POST /restores @").row("backup").list("leftOut").toString())
                .contains("schedules that this user may not see");
    }

    @Test
    void aBackupNeedsAnOperatorWhoReadsAllItsQueuesAndARestoreAnAdministrator() {
        keys.put("mpreg.transport.secured", "true");
        keys.put("mpreg.security.rule.pay", "deny all on payroll to user:olga");
        begin("a");
        fill("payroll", 0, 1);
        fill("mail", 0, 1);
        caller = CLIENT;
        send(403, "GET /backup?queue=mail");
        caller = OPERATOR;
        send(403, "GET /backup");
        send(200, "GET /backup?queue=mail");
        send(403, "POST /restores @");
        caller = user("ann", "mpreg-admin");
        String id = upload();
        caller = OPERATOR;
        send(403, "POST /restores/" + id + "/run {'merge':true}");
    }

    @Test
    void thePlanWarnsOfARetentionThatRemovesTheRestoredMessages() {
        begin("a");
        send(201, "PUT /queues/log {'retainMs':60000}");
        fill("log", 0, 5);
        send(200, "GET /backup");
        send(200, "DELETE /queues/log");
        assertThat(restore("{'dryRun':true}").list("notes")).isEmpty();
        pass(70_000);
        assertThat(restore("{'dryRun':true}").list("notes").toString()).contains("longer retainMs");

        send(201, "PUT /queues/log {'retainMs':86400000}");
        assertThat(restore("{}").list("notes").toString()).doesNotContain("longer retainMs");
        pass(10_000);
        assertThat(queues(at).read("log", StreamPosition.FIRST, 10).messages()).hasSize(5);
    }
}
