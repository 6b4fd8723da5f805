package io.mpreg.engine.node;

import static io.mpreg.engine.node.ThreadedNode.expect;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.queue.QueueClient;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A schedule gives nobody a right that they lack without it. */
class SchedulePermissionsTest {

    private static final String NIGHTLY = "'schedule':'nightly','cron':'@daily','payload':'secret'";

    @TempDir Path data;

    @Test
    void anAuthorNeedsTheNameAndTheTarget() {
        try (ThreadedNode lab =
                ThreadedNode.secured(
                        data,
                        "deny schedule on bank.# to user:eve",
                        "deny send, publish on pay to user:eve")) {
            expect(
                    lab.connect("eve", "mpreg-client"),
                    """
                    1403 schedule.put 'schedule':'bank.x','cron':'@daily','queue':'q'
                    1403 schedule.put 'schedule':'x','cron':'@daily','queue':'pay'
                    1403 schedule.put 'schedule':'x','cron':'@daily','topic':'pay'
                    1403 schedule.declare 'application':'a','schedules':[{'schedule':'x','cron':'@daily','queue':'pay'}]
                    ok schedule.put 'schedule':'x','cron':'@daily','queue':'q'
                    """);
            expect(
                    lab.connect("vic", "mpreg-viewer"),
                    "1403 schedule.put " + NIGHTLY + ",'queue':'q'");
        }
    }

    @Test
    void onlyItsAuthorAndOperatorsChangeASchedule() {
        try (ThreadedNode lab = ThreadedNode.secured(data)) {
            WirePeer ann = lab.connect("ann", "mpreg-client");
            ann.ok(
                    "schedule.declare",
                    "'application':'shop','schedules':[{" + NIGHTLY + ",'queue':'q'}]");
            expect(
                    lab.connect("eve", "mpreg-client"),
                    """
                    1403 schedule.put 'schedule':'nightly','cron':'@hourly','queue':'q'
                    1403 schedule.pause 'schedule':'nightly'
                    1403 schedule.run 'schedule':'nightly'
                    1403 schedule.remove 'schedule':'nightly'
                    ok schedule.declare 'application':'shop','schedules':[]
                    """);
            assertThat(ann.ok("schedule.get", "'schedule':'nightly'"))
                    .containsEntry("undeclared", false);
            expect(lab.connect("ann", "mpreg-client"), "ok schedule.pause 'schedule':'nightly'");
            expect(
                    lab.connect("otto", "mpreg-operator"),
                    "ok schedule.remove 'schedule':'nightly'");
        }
    }

    @Test
    void aScheduleAndItsPayloadAreAsVisibleAsItsTarget() {
        try (ThreadedNode lab =
                ThreadedNode.secured(
                        data,
                        "deny subscribe on pay to user:pat",
                        "deny subscribe, publish on pay to user:eve")) {
            lab.connect("ann", "mpreg-client").ok("schedule.put", NIGHTLY + ",'topic':'pay'");

            assertThat(listed(lab.connect("vic", "mpreg-viewer"))).contains("secret");
            assertThat(listed(lab.connect("pat", "mpreg-client")))
                    .contains("nightly")
                    .doesNotContain("secret");
            assertThat(listed(lab.connect("eve", "mpreg-client"))).doesNotContain("nightly");
        }
    }

    private static String listed(WirePeer peer) {
        return peer.ok("schedule.list", "").toString();
    }

    @Test
    void aMessageNamesTheAuthorWhoOwnsAQueueThatItCreates() {
        try (ThreadedNode lab = ThreadedNode.secured(data)) {
            WirePeer ann = lab.connect("ann", "mpreg-client");
            ann.ok("schedule.put", "'schedule':'often','everyMs':100,'queue':'q'");
            QueueClient queues = lab.application("reader").queues();
            Awaitility.await()
                    .until(
                            () -> {
                                lab.time.advance(Duration.ofMillis(50));
                                return queues.info("q").isPresent()
                                        && !queues.browse("q", 1).isEmpty();
                            });

            Headers headers = queues.browse("q", 1).get(0).headers();
            assertThat(headers.principal()).contains("ann");
            assertThat(headers.roles()).containsExactly("mpreg-client");
            expect(lab.connect("eve", "mpreg-client"), "1403 queue.purge 'queue':'q'");
            expect(ann, "ok queue.purge 'queue':'q'");
        }
    }
}
