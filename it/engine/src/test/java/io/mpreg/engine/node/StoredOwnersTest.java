package io.mpreg.engine.node;

import static io.mpreg.engine.node.ThreadedNode.expect;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Owners outlast a restart, and things without an owner stay open to clients. */
@Tag("slow")
class StoredOwnersTest {
    private static final String CALL =
            "'requestId':'r','delivery':'AT_LEAST_ONCE','commands':[{'name':'a','function':'mpreg.node'}]";

    @TempDir Path data;

    private void leaveDataOf(String user) {
        try (ThreadedNode node =
                ThreadedNode.secured(data, "transport.secured=" + !user.isEmpty())) {
            WirePeer maker = node.connect(user);
            maker.ok("queue.create", "'queue':'q'");
            maker.ok("queue.consume", "'queue':'q','consumer':'desk'");
            maker.ok("queue.send", "'queue':'q','payload':'old','guarantee':'BROADCAST'");
            maker.ok("rpc.call", CALL);
        }
    }

    @Test
    void queuesConsumerIdsAndResultsKeepTheirOwner() {
        leaveDataOf("ann");
        try (ThreadedNode node = ThreadedNode.secured(data)) {
            WirePeer bob = node.connect("bob");
            bob.error(1403, "rpc.call", CALL);
            expect(
                    bob,
"""
1403 queue.purge 'queue':'q'
1403 rpc.result 'requestId':'r'
1403 queue.browse 'queue':'mpreg.rpc.calls'
ok queue.consume 'queue':'q','consumer':'desk'
ok queue.send 'queue':'q','payload':'new','guarantee':'BROADCAST'
""");
            bob.push("delivery", "'payload':'new'");
            assertUsesAll(node.connect("ann"));
        }
    }

    @Test
    void dataWithoutAnOwnerStayOpen() {
        leaveDataOf("");
        try (ThreadedNode node = ThreadedNode.secured(data)) {
            assertUsesAll(node.connect("bob"));
        }
    }

    private static void assertUsesAll(WirePeer user) {
        user.ok("queue.consume", "'queue':'q','consumer':'desk'");
        user.push("delivery", "'payload':'old'");
        assertThat(user.ok("rpc.result", "'requestId':'r'")).containsEntry("found", true);
        user.ok("queue.delete", "'queue':'q'");
    }

    // Repeated, because the cancellation races with the resumption of the call.
    @RepeatedTest(20)
    void aWaitingDurableCallIsCancelledByItsOwnerOnly() {
        try (ThreadedNode node = ThreadedNode.secured(data)) {
            node.connect("ann")
                    .ok(
                            "rpc.submit",
                            "'requestId':'r','commands':[{'name':'a','function':'absent'}]");
        }
        try (ThreadedNode node = ThreadedNode.secured(data)) {
            node.connect("bob").error(1403, "rpc.cancel", "'requestId':'r'");
            assertThat(node.connect("ann").ok("rpc.cancel", "'requestId':'r'"))
                    .containsEntry("cancelled", true);
        }
    }
}
