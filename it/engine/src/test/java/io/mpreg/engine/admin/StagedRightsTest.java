package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.wire.rpc.StagePlan;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rights on a workflow in a later round, whose first stage has called other functions. */
class StagedRightsTest extends RestFixture {

    @BeforeEach
    void startASecondRound() {
        keys.put("mpreg.transport.secured", "true");
        start("a");
        nodes.settle();
        caller = CLIENT;
        nodes.node(at)
                .sessions()
                .detached(CLIENT)
                .client()
                .rpc()
                .register(
                        FunctionSpec.named("payroll.plan"),
                        call ->
                                StagePlan.write(
                                        List.of(
                                                Command.of("s2-wait", "mpreg.echo", 1)
                                                        .delay(Duration.ofDays(1))),
                                        Codecs.plain()));
        send(
                200,
                "POST /workflows {'requestId':'w','kind':'k','undoOnPurpose':true,'commands':[{'name':'plan','function':'payroll.plan','resources':['mpreg.plans.repeat']}]}");
        pass(1_000);
    }

    @Test
    void itsStagesAreShownToThoseWhoSeeItsStatus() {
        caller = VIEWER;
        assertThat(get("/workflows/w").row("stages").rows("trail")).hasSize(1);

        caller = user("dora", "mpreg-client");
        assertThat(send(403, "GET /workflows/w")).doesNotContainKey("stages");
    }

    @Test
    void noDecisionIsOfferedThatARuleOnTheFirstStageDenies() {
        caller = OPERATOR;
        assertThat(get("/workflows/w").list("may")).hasSize(1);
        nodes.node(at)
                .access()
                .put(
                        nodes.node(at).gate().permissions(user("ada", "mpreg-admin")),
                        "payroll",
                        "deny cancel on payroll.# to everyone except role:admin");
        pass(1_000);

        assertThat(get("/workflows/w").list("may")).isEmpty();
        send(403, "POST /workflows/w/cancel");
    }
}
