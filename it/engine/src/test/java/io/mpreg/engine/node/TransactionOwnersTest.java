package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.Codecs;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.RoleNames;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.executor.ServerPlatform;
import io.mpreg.executor.WorkerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions of users over the protocol. */
class TransactionOwnersTest {
    private static final String ID = "'transaction':'01ARZ3NDEKTSV4RRFFQ69G5FAV'";
    private static final String OPERATION =
            ID + ",'operations':[{'operation':'01ARZ3NDEKTSV4RRFFQ69G5FAW',%s}]";
    private static final String SEND =
            "'kind':'send','target':'a','payload':1,'headers':{'principal':'eve'}";
    private ServerPlatform platform;
    private LocalNode node;

    @BeforeEach
    void start(@TempDir Path data) {
        platform = new ServerPlatform(WorkerSettings.defaults(), Thread::new);
        node =
                LocalNode.start(
                        NodeSettings.defaults(new NodeIdentity("n", "c"), data),
                        platform.platform());
    }

    @AfterEach
    void stop() {
        node.close();
        platform.close();
    }

    private WirePeer user(String name, String role) {
        WirePeer peer = new WirePeer();
        peer.open(
                node.sessions()
                        .open(new Caller("ws", name, Set.of(role), Caller.Origin.REMOTE), peer));
        return peer;
    }

    private static int listed(WirePeer peer) {
        return ((List<?>) peer.ok("transaction.list", "").get("transactions")).size();
    }

    @Test
    void onlyOwnerAndOperatorDecideAndTheMessageNamesItsSender() {
        WirePeer ann = user("ann", RoleNames.CLIENT);
        WirePeer bob = user("bob", RoleNames.CLIENT);
        WirePeer operator = user("otto", RoleNames.OPERATOR);
        ann.ok("transaction.prepare", OPERATION, SEND);
        ann.cut();
        operator.until(() -> listed(operator) == 1);
        assertThat(listed(bob)).isZero();
        assertThat(listed(user("ann", RoleNames.CLIENT))).isOne();
        for (String op : List.of("prepare", "commit", "rollback", "get")) {
            bob.error(1403, "transaction." + op, OPERATION, SEND);
        }
        WireJson.has(operator.ok("transaction.get", ID), "'count':1");
        WireJson.has(operator.ok("transaction.commit", ID), "'found':true");
        assertThat(
                        node.client("test", Codecs.plain())
                                .queues()
                                .browse("a", 5)
                                .get(0)
                                .headers()
                                .principal())
                .contains("ann");
        bob.error(1403, "queue.configure", "'queue':'a','maxDepth':1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SEND", "SEND_VIA", "PUBLISH", "INVALIDATE", "CALL"})
    @Tag("slow")
    void anOperationNeedsTheRightOfItsPlainForm(String kind) {
        String operation =
                "'kind':'"
                        + kind
                        + "','target':'a','selector':'k','payload':{'commands':[{'name':'c','function':'f'}]}";
        WirePeer viewer = user("vic", RoleNames.VIEWER);
        WirePeer ann = user("ann", RoleNames.CLIENT);
        ann.ok("queue.create", "'queue':'a'");
        ann.ok("queue.bind", "'queue':'a','patterns':['a']");
        viewer.error(1403, "transaction.prepare", OPERATION, operation);
        assertThat(viewer.ok("transaction.deliver", OPERATION, operation).get("refused").toString())
                .contains("MPREG-1403");
        ann.ok("transaction.prepare", OPERATION, operation);
        user("otto", RoleNames.OPERATOR).ok("transaction.get", ID);
        WireJson.has(ann.ok("transaction.rollback", ID), "'found':true");
    }

    @Test
    void anErrorNamesTheFieldOfTheOperation() {
        assertThat(
                        user("ann", RoleNames.CLIENT)
                                .error(
                                        1400,
                                        "transaction.prepare",
                                        OPERATION,
                                        SEND + ",'priority':'high'"))
                .containsEntry("field", "operations[0].priority");
    }
}
