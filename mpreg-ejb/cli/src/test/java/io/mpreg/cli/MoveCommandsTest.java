package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The commands that wait for a drain, or for another number of replicas. */
class MoveCommandsTest extends ScriptedNode {

    private static final String WAITING =
            "{'draining':true,'safe':false,'waitsFor':['a hold'],'stays':[]}";

    @Test
    void aDrainAsksAndReturnsWhenTheNodeMayStop() {
        assertThat(run("node", "drain", "n1").exit()).isEqualTo(2);
        assertThat(requests).isEmpty();
        replies.addAll(
                List.of(
                        WAITING,
                        "{'draining':true,'safe':true,'waitsFor':[],'stays':['mpreg.parked.q']}"));

        Result result = run("node", "drain", "n1", "--yes");

        assertThat(result.exit()).isZero();
        assertThat(result.err()).contains("a hold");
        assertThat(result.out()).contains("may stop", "mpreg.parked.q");
    }

    @Test
    void aDrainThatDoesNotEndOrIsResumedFails() {
        replies.addAll(
                List.of(
                        "{'draining':false,'safe':false,'waitsFor':[],'stays':[]}",
                        WAITING,
                        WAITING));

        assertThat(run("node", "drain", "n1", "--yes"))
                .matches(ended -> ended.exit() == 1 && ended.err().contains("resumed"));
        assertThat(run("node", "drain", "n1", "--yes", "--wait", "1ms"))
                .matches(late -> late.exit() == 1 && late.err().contains("a hold"));
    }

    @Test
    void moreReplicasAreWaitedForAndFewerAreConfirmed() {
        String one = "{'settings':{'replicas':1}}";
        String three = "{'settings':{'replicas':3}}";
        replies.addAll(
                List.of(
                        one,
                        "{'settings':{'replicas':1},'replicaChange':{'to':3,'obstacle':'a full disk'}}",
                        three,
                        three));

        assertThat(run("queue", "configure", "q", "replicas=3"))
                .matches(done -> done.exit() == 0 && done.err().contains("a full disk"));
        assertThat(run("queue", "configure", "q", "replicas=1").exit()).isEqualTo(2);
        assertThat(requests).filteredOn(request -> request.startsWith("PATCH")).hasSize(1);
    }

    @Test
    void aReplicaThatIsBehindIsListedWithItsLag() {
        replies.add("{'items':[{'group':'g','behind':['b','c'],'lag':{'c':7}}]}");

        assertThat(run("replica", "ls").out()).contains("b, c (lag 7)");
    }
}
