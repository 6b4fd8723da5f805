package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The dry runs and refusals of the commands that can lose confirmed work. */
class LossCommandsTest extends ScriptedNode {
    private static final String PARTNER_SERVES =
            "{'registry':{'source':'a','absent':['b']},'groups':[],'refusal':'b is alive. Repair the network, or add --force','warnings':['b is alive']}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    queue purge q | {'ready':3,'delayed':1} | discards 4 messages
                    queue rm q | {'ready':3,'dead':2} | with 5 messages
                    queue remove q --id M1 | {} | 1 message of q
                    queue end-hold q T1 commit | {'items':[{'transaction':'T1','messages':2}]} | holds 2 messages
                    branch rollback T1 | {'items':[{'transaction':'T1','targets':['invoices']}]} | for invoices
                    branch commit T1 | {'items':[{'transaction':'T1','targets':['invoices']}]} | for invoices
                    transaction rollback t1 | {'items':[{'transaction':'T1','targets':['mail']}]} | for mail
                    transaction commit T1 | {'items':[{'transaction':'T1','targets':['mail']}]} | for mail
                    workflow skip W1 pay | {'state':'RUNNING'} | without pay
                    workflow cancel W1 | {} | No further step
                    workflow verdict W1 --step pay --not-done | {} | pay
                    queue seek s --group g --to next | {'nextOffset':9,'groups':[{'group':'g','offset':3}]} | from offset 3
                    queue rm-group s --group g | {'nextOffset':9,'groups':[{'group':'g','lag':4}]} | 4 messages to go
                    schedule rm nightly | {'everyMs':1000,'queue':'q'} | nightly
                    counter rm numbers | {'value':7} | up to 7
                    """)
    void aDryRunNamesTheLossAndOnlyReads(String command, String reply, String loss) {
        replies.add(reply);

        Result result = run((command + " --dry-run --yes").split(" ", -1));

        assertThat(result.out()).as(result.err()).contains(loss);
        assertThat(result.exit()).isZero();
        assertThat(requests).allMatch(request -> request.startsWith("GET "));
    }

    @ParameterizedTest
    @CsvSource({"0", "3"})
    void aDryRunOnlyCountsDeadLetters(int letters) {
        replies.add("{'state':'COUNTED','total':" + letters + "}");

        assertThat(run("queue", "discard", "q", "--dry-run", "--yes").exit()).isZero();

        assertThat(requests).singleElement().asString().contains("\"dryRun\":true");
    }

    @Test
    void aDryRunOfSettingsOnlyAsksForTheirDifference() {
        replies.add(
                "{'changes':[{'action':'CHANGE','kind':'queue','name':'s','loss':'old ones are lost'}]}");

        Result result = run("queue", "configure", "s", "retainMs=1000", "--dry-run");

        assertThat(result.out()).contains("old ones are lost");
        assertThat(requests)
                .singleElement()
                .asString()
                .startsWith("POST /mpreg/api/v1/queues/s/diff {\"retainMs\":1000}");
    }

    @Test
    void aRecoveryIsRefusedBeforeItsQuestionWhileTheOtherNodeLives() {
        replies.add(PARTNER_SERVES);

        Result result = run("cluster", "recover", "--yes");

        assertThat(result.exit()).isOne();
        assertThat(result.err()).contains("b is alive", "Repair the network", "--force");
        assertThat(requests).singleElement().asString().contains("\"dryRun\":true");
    }

    @Test
    void aRecoveryCanBeForced() {
        replies.add(PARTNER_SERVES);
        replies.add(PARTNER_SERVES);

        Result result = run("cluster", "recover", "--yes", "--force");

        assertThat(result.err()).contains("Warning: b is alive.");
        assertThat(requests).last().asString().contains("\"force\":true");
    }

    @Test
    void aDryRunOfForgettingWarnsFirst() {
        replies.add("{'emptied':['mail'],'replaced':[],'warnings':['b is alive']}");

        assertThat(run("node", "forget", "b", "--dry-run").out())
                .startsWith("Warning: b is alive.")
                .contains("mail");
        assertThat(requests).singleElement().asString().contains("/nodes/b?dryRun=true");
    }
}
