package io.mpreg.engine.node;

import static io.mpreg.engine.node.ThreadedNode.expect;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregLimitException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another spelling of a user or of a name neither escapes a rule nor gains by one. */
@Tag("slow")
class SpellingPermissionsTest {
    private static final String CALL = "rpc.call 'commands':[{'name':'c','function':'mpreg.node'}]";

    @TempDir Path data;

    @Test
    void anAllowRuleConfinesEverySpellingOfItsUser() {
        try (ThreadedNode node =
                ThreadedNode.secured(data, "allow publish, subscribe on narrow.# to user:kim")) {
            for (String name : new String[] {"kim", "KIM", "kim ", "ｋim"}) {
                expect(
                        node.connect(name),
"""
ok publish 'topic':'narrow.x'
1403 publish 'topic':'wide.x'
1403 subscribe 'patterns':['wide.#']
""");
            }
            expect(node.connect("kit"), "ok publish 'topic':'wide.x'");
        }
    }

    @Test
    void aRuleOrTheProfileGivesNothingToAnotherSpelling() {
        try (ThreadedNode node =
                ThreadedNode.secured(
                        data,
                        "allow publish, subscribe on a.# to user:kim",
                        "allow publish on b.# to user:Kim",
                        "security.public-page.members=user:pat",
                        "security.public-page.call=mpreg.node")) {
            expect(
                    node.connect("KIM", "mpreg-viewer"),
"""
1403 publish 'topic':'a.x'
ok subscribe 'patterns':['a.x']
1403 subscribe 'patterns':['a.x'],'group':'g'
""");
            expect(node.connect("Kim"), "ok publish 'topic':'b.x'\n1403 publish 'topic':'a.x'");
            expect(node.connect("pat", "mpreg-viewer"), "ok " + CALL);
            expect(node.connect("PAT", "mpreg-viewer"), "1403 " + CALL);
            expect(node.connect("PAT"), "ok " + CALL + "\n1403 publish 'topic':'x'");
        }
    }

    @Test
    void anExceptionFromAnAllowRuleHoldsForEverySpelling() {
        try (ThreadedNode node =
                ThreadedNode.secured(
                        data,
                        "security.default=deny",
                        "allow publish on # to role:client except user:kim")) {
            expect(node.connect("ann"), "ok publish 'topic':'x'");
            expect(node.connect("KIM"), "1403 publish 'topic':'x'");
        }
    }

    @Test
    void allSpellingsShareTheLimitsOfOneUserButNotWhatItOwns() {
        try (ThreadedNode node =
                ThreadedNode.secured(
                        data,
                        "security.user-sessions=2",
                        "queue.max-queues=10",
                        "security.user-share=0.1")) {
            expect(node.connect("Eve"), "ok queue.create 'queue':'q'");
            expect(
                    node.connect("eve"),
                    "1403 queue.delete 'queue':'q'\n1429 queue.create 'queue':'r'");
            assertThatThrownBy(() -> node.connect("EVE")).isInstanceOf(MpregLimitException.class);
        }
    }

    @Test
    void namesMayHaveVowelAndToneMarks() {
        try (ThreadedNode node = ThreadedNode.secured(data)) {
            expect(
                    node.connect("ann"),
"""
ok subscribe 'patterns':['ข่าว.*','mpreg.#']
ok publish 'topic':'ข่าว.กีฬา'
ok queue.create 'queue':'हिन्दी'
ok queue.send 'queue':'Bu\u0308cher'
ok cache.put 'region':'हिन्दी','key':'k','value':1
ok rpc.call 'commands':[{'name':'हिन्दी','function':'mpreg.node'}]
1400 publish 'topic':'a.\u0308b'
1400 publish 'topic':'a\uFE0F'
1400 queue.create 'queue':'a-\u0308'
"""
                            + "ok queue.send 'queue':'"
                            + "हि".repeat(50)
                            + "'\n1400 queue.send 'queue':'"
                            + "हि".repeat(100)
                            + "'");
        }
    }

    @Test
    void aDenialHoldsForTheComposedAndTheDecomposedForm() {
        try (ThreadedNode node =
                ThreadedNode.secured(
                        data, "deny all on Bücher.#, Lo\u0308hne.#, 한.# to everyone")) {
            expect(
                    node.connect("ann"),
"""
1403 publish 'topic':'\u1112\u1161\u11AB.x'
1403 publish 'topic':'Bu\u0308cher.x'
1403 queue.send 'queue':'Löhne.x'
1403 subscribe 'patterns':['Bu\u0308cher.*']
1403 subscribe 'patterns':['Löhne.*']
ok publish 'topic':'Bucher.x'
""");
        }
    }
}
