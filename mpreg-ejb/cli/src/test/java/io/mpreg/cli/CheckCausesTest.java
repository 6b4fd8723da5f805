package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The check of a node that knows the cause of its alerts. */
class CheckCausesTest extends ScriptedNode {
    private static final String ALERTS =
            "{'items':[{'alert':'leader_missing','subject':'g1','severity':'CRITICAL','message':'g1 has no leader'},"
                    + "{'alert':'leader_missing','subject':'g2','severity':'CRITICAL','message':'g2 has no leader'},"
                    + "{'alert':'storage','subject':'a','severity':'WARNING','message':'the disk is full'}]}";
    private static final String CAUSE = "MPREG CRITICAL - b is alive. It does all work. Repair it.";
    private static final String FIGURES = " | ready=1 unacknowledged=0 dead=0 connections=2";
    private static final String REASONS = "g1 has no leader; g2 has no leader; the disk is full";

    @BeforeEach
    void cutOff() {
        replies.addAll(
                List.of(
                        "{'status':'CRITICAL'}",
                        ALERTS,
                        "{'totals':{'ready':1,'unacknowledged':0,'dead':0,'connections':2}}",
                        "{'causes':[{'cause':'NO_MAJORITY','summary':'b is alive.','effect':'It does all work.','remedy':'Repair it.','explains':[{'alert':'leader_missing','subject':''}]}]}",
                        ALERTS));
    }

    @Test
    void theSymptomsFoldBeneathTheCause() {
        environment.put("MPREG_CLIENT_COMPATIBILITY", "0.6");

        Result result = run("check");

        assertThat(result.out()).isEqualTo(CAUSE + " Also: the disk is full" + FIGURES);
        assertThat(result.err()).endsWith("leader_missing x2.");
        assertThat(result.exit()).isEqualTo(2);
    }

    @Test
    void anOlderScriptStillFindsTheAlertsInTheLine() {
        Result result = run("check");

        assertThat(result.out()).isEqualTo(CAUSE + " Alerts: " + REASONS + FIGURES);
        assertThat(result.exit()).isEqualTo(2);
    }

    @Test
    void receiversThatAreAboutToExpireAreOnlyANote() {
        replies.clear();
        replies.addAll(
                List.of(
                        "{'status':'HEALTHY'}",
                        "{'items':[{'alert':'expiring','severity':'WARNING','message':'g goes'}]}",
                        "{'totals':{}}",
                        "{}",
                        "{}"));

        Result result = run("check");

        assertThat(result.exit()).as(result.out()).isZero();
        assertThat(result.err()).contains("g goes");
    }

    @Test
    void theJsonKeepsItsMessage() {
        assertThat(run("--json", "check").out()).contains('"' + REASONS + '"', "NO_MAJORITY");
    }
}
