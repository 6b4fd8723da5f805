package io.mpreg.engine.node;

import static io.mpreg.engine.node.ThreadedNode.expect;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A workflow is read as its result is, and steered by those who may cancel it. */
class WorkflowPermissionsTest {

    private ThreadedNode node;
    private WirePeer ann;

    @BeforeEach
    void start(@TempDir Path data) {
        node =
                ThreadedNode.secured(
                        data,
                        "deny call on secret to everyone",
                        "deny send, publish on closed to everyone",
                        "security.public-page.call=mpreg.echo");
        ann = node.connect("ann", "mpreg-client");
        ann.ok(
                "rpc.submit",
                "'requestId':'w','commands':[{'name':'a','function':'mpreg.echo','args':[1],"
                        + "'delayMs':86400000}]");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static void steers(WirePeer peer, String read, String steer) {
        expect(
                peer,
                """
                %1$s rpc.status 'requestId':'w'
                %1$s rpc.stages 'requestId':'w'
                %1$s rpc.result 'requestId':'w'
                %2$s rpc.retry 'requestId':'w'
                %2$s rpc.decide 'requestId':'w','decision':'EDIT','step':'a','args':[2]
                %2$s rpc.skip 'requestId':'w','command':'a'
                """
                        .formatted(read, steer));
    }

    @Test
    void theOwnerDoesEverything() {
        WireJson.has(
                ann.ok("rpc.result", "'requestId':'w'"),
                "'found':false,'state':'WAITING','stuck':false");
        assertThat(ann.ok("rpc.result", "'requestId':'none'"))
                .containsOnlyKeys("op", "id", "found");
        assertThat((List<?>) ann.ok("rpc.workflows", "").get("workflows")).hasSize(1);
        steers(ann, "ok", "ok");
    }

    @Test
    void anotherUserSeesNothing() {
        WirePeer bob = node.connect("bob", "mpreg-client");
        Map<String, Object> page = bob.ok("rpc.workflows", "");

        assertThat(page).containsEntry("workflows", List.of());
        assertThat(((Map<?, ?>) page.get("counts")).values()).noneMatch(count -> !count.equals(0L));
        steers(bob, "1403", "1403");
        WireJson.has(
                bob.ok("rpc.positions", "'requestIds':['w','none']"),
                "'open':{},'ended':['none'],'failed':{'w':'MPREG-1403'}");
    }

    @Test
    void aViewerReadsAndAnOperatorSteers() {
        WirePeer vera = node.connect("vera", "mpreg-viewer");

        assertThat((List<?>) vera.ok("rpc.workflows", "").get("workflows")).hasSize(1);
        steers(vera, "ok", "1403");
        steers(node.connect("otto", "mpreg-operator"), "ok", "ok");
    }

    @Test
    void aPublicPageHasNoWorkflows() {
        WirePeer page = node.connect("pat", "mpreg-public-page");

        expect(page, "1403 rpc.workflows");
        expect(page, "1403 rpc.checkPlan 'payload':{'commands':[]},'plans':{'stage':2,'room':9}");
        expect(page, "1403 rpc.decideAll 'kind':'k','decision':'TRY_NOW'");
        steers(page, "1403", "1403");
    }

    @Test
    void compensationsAndAnnouncementsNeedTheirOwnRights() {
        expect(
                ann,
                """
                1403 rpc.submit 'commands':[{'name':'a','function':'f','compensate':{'function':'secret'}}]
                1403 rpc.submit 'commands':[{'name':'a','function':'f'}],'onEnd':{'queue':'closed'}
                1403 rpc.submit 'commands':[{'name':'a','function':'f'}],'onEnd':{'topic':'closed'}
                """);
    }

    @Test
    void aClientOfTheProtocolKeepsItsStepsPrivateInEdition05() {
        RpcClient shop =
                node.client(
                                "shop",
                                Codecs.inEdition(
                                        new ApplicationCodec.Unbound(Codecs.plain()),
                                        Edition.of("0.5")),
                                inbound -> node.node.connect("shop", inbound))
                        .rpc();
        shop.register(FunctionSpec.named("pay"), call -> 1);
        shop.register(FunctionSpec.named("quote").exported(true), call -> 2);

        assertThat(shop.call("pay")).hasToString("1");
        expect(
                ann,
                """
                1403 rpc.submit 'commands':[{'name':'a','function':'pay'}]
                ok rpc.submit 'commands':[{'name':'a','function':'quote'}]
                """);
    }
}
