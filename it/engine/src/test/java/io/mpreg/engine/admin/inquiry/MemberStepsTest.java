package io.mpreg.engine.admin.inquiry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregUnavailableException;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberStepsTest {
    private static final Caller OLGA =
            new Caller("http 127.0.0.1:1", "olga", Set.of("mpreg-operator"), Caller.Origin.REMOTE);

    private record Seen(String node, Caller caller, String queue) {}

    @TempDir Path data;
    private SimulatedNodes nodes;
    private MemberSteps ofA;
    private Step<Seen> look;
    private Inquiry request;

    @BeforeEach
    void threeNodes() {
        nodes = new SimulatedNodes(1, data).inMemory().start("a", "b", "c");
        for (String id : List.of("c", "b", "a")) {
            ofA = new MemberSteps(nodes.node(id));
            look =
                    ofA.add(
                            "look",
                            Form.of(Seen.class),
                            in -> new Seen(in.nodeId(), in.caller(), in.text("queue")));
            ofA.serve(Runnable::run);
        }
        request = new Inquiry(nodes.node("a"), OLGA, Map.of("queue", "mail"));
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void anotherMemberGetsTheCallerAndTheFields() {
        assertThat(look.at("b", request)).isEqualTo(new Seen("b", OLGA, "mail"));
    }

    @Test
    void aMemberIsSilentOnlyWhileItIsInTheView() {
        nodes.kill("c");
        MemberAnswers<Seen> before = look.everywhere(request);
        nodes.advance(Duration.ofSeconds(10));

        assertThat(before.stream().map(Seen::node)).containsExactly("a", "b");
        assertThat(before.silent()).containsExactly("c");
        assertThat(look.everywhere(request).silent()).isEmpty();
    }

    @Test
    void aMemberThatLacksAStepSaysSo() {
        Step<Boolean> newer = ofA.add("newer", FieldTypes.FLAG, in -> true);

        assertThatThrownBy(() -> newer.at("b", request))
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("node 'b' does not know 'newer'");
        assertThat(newer.everywhere(request).silent()).containsExactly("b", "c");
    }

    @Test
    void aNameBelongsToOneStep() {
        assertThatThrownBy(() -> ofA.add("look", FieldTypes.FLAG, in -> true))
                .hasMessageContaining("twice");
    }
}
