package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregLimitException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One user exhausts a share or a rate, and the others go on. */
@Tag("slow")
class UserLimitsTest {
    @TempDir Path data;

    @Test
    void eachLimitHasAShareThatIsGivenBack() {
        try (ThreadedNode node = ThreadedNode.secured(data, "security.user-share=0.0000001")) {
            WirePeer ann = node.connect("ann");
            WirePeer bob = node.connect("bob");
            String fields =
                    "'queue':'@','region':'@','subscription':'@','patterns':['t'],'requestId':'@','commands':[{'name':'a','function':'mpreg.sleep','args':[9000]}]";
            Map.of(
                            "queue.create",
                            "queue.delete",
                            "cache.region",
                            "cache.region.remove",
                            "subscribe",
                            "unsubscribe",
                            "rpc.submit",
                            "rpc.cancel")
                    .forEach(
                            (take, giveBack) -> {
                                ann.ok(take, fields.replace('@', 'a'));
                                ann.ok(take, fields.replace('@', 'a'));
                                ann.error(1429, take, fields.replace('@', 'b'));
                                bob.ok(take, fields.replace('@', 'c'));
                                ann.ok(giveBack, fields.replace('@', 'a'));
                                ann.until(
                                        () ->
                                                "ok"
                                                        .equals(
                                                                ann.reply(
                                                                                ann.ask(
                                                                                        take,
                                                                                        fields
                                                                                                .replace(
                                                                                                        '@',
                                                                                                        'b')))
                                                                        .get("op")));
                            });
            WirePeer eve = node.connect("eve");
            eve.ok("rpc.call", "'commands':[{'name':'a','function':'mpreg.node'}]");
            String open = eve.ask("rpc.call", fields.replace('@', 'd'));
            eve.error(1429, "rpc.call", fields.replace('@', 'e'));
            assertThat(eve.isAnswered(open)).isFalse();
        }
    }

    @Test
    void sessionsAreLimitedForEachUser() {
        try (ThreadedNode node = ThreadedNode.secured(data, "security.user-sessions=1")) {
            WirePeer first = node.connect("ann");
            assertThatThrownBy(() -> node.connect("ann"))
                    .isInstanceOf(MpregLimitException.class)
                    .hasMessageContaining("mpreg.security.user-sessions");
            node.connect("bob").ok("ping", "");
            first.cut();
            node.connect("ann").ok("ping", "");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", ""})
    void pagesHaveRatesPerConnectionAndPerUser(String user) {
        try (ThreadedNode node =
                ThreadedNode.secured(
                        data,
                        "security.public-page.members=everyone",
                        "security.public-page.call=mpreg.node",
                        "security.public-page.rate=2",
                        "security.public-page.user-rate=3")) {
            String one = "'commands':[{'name':'a','function':'mpreg.node'}]";
            WirePeer first = node.connect(user);
            WirePeer second = node.connect(user);
            first.ok("rpc.call", one.replace("]", ",{'name':'b','function':'mpreg.node'}]"));
            assertThat(first.error(1429, "rpc.call", one))
                    .containsEntry("limit", 2L)
                    .containsEntry("retryAfterMs", 500L);
            second.ok("rpc.call", one);
            assertThat(second.error(1429, "rpc.call", one)).containsEntry("limit", 3L);
            node.connect("bob").ok("rpc.call", one);
            node.time.advance(Duration.ofSeconds(1));
            first.ok("rpc.call", one);
            assertThat(node.metric("security.limited")).isEqualTo(2L);
        }
    }
}
