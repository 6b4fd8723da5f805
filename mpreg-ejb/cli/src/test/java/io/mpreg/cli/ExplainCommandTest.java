package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ExplainCommandTest extends ScriptedNode {
    @Test
    void aBoundQueueComesWithItsConditionUnlessTheGuaranteeIsGiven() {
        String reply = "{'receivers':[{'system':'QUEUE','id':'audit'}],'excluded':[]}";
        replies.add(reply);
        assertThat(run("explain", "orders").out()).contains("audit", "only with a guarantee");
        replies.add(reply);
        assertThat(run("explain", "orders", "--guarantee", "AT_LEAST_ONCE").out())
                .contains("audit")
                .doesNotContain("only with");
    }
}
