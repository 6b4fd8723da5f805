package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TopTrafficTest extends ScriptedNode {
    @Test
    void clientsAreShownWithTheirRatesAndHarmlessNames() {
        replies.add(
                "{'items':[{'transport':'ws','address':'10.0.0.5:1','application':'a\\u001b[2J','user':'ann','node':'n1','messagesInPerSecond':900}],'total':7}");

        String out = run("top", "--by", "client", "--filter", "ann").out();

        assertThat(out)
                .contains("1 of 7")
                .containsPattern("ws 10.0.0.5.* ann +n1 +900")
                .doesNotContain("\033");
        assertThat(requests).singleElement().asString().contains("/traffic/clients", "filter=ann");
    }

    @Test
    void topicsAreShownWithTheirPublisherAndTheError() {
        replies.add(
                "{'items':[{'topic':'ticks','publicationsPerSecond':50,'bytesPerSecond':100,'publisher':{'transport':'server','application':'shop.war','user':'ann'}}],'total':1,'errorPerSecond':3}");

        assertThat(run("top", "--by", "topic").out())
                .containsPattern("ticks +50 +100 B +server shop.war +ann")
                .contains("up to 3/s too low");
    }

    @Test
    void jsonIsThePageAndSilentNodesAreNamed() {
        replies.add("{'items':[{'user':'ann'}],'total':1,'unanswered':['n2']}");
        assertThat(run("top", "--by", "user", "--json").out()).contains("\"user\"", "n2");

        replies.add("{'items':[{'user':''}],'total':1,'unanswered':['n2']}");
        Result text = run("top", "--by", "user");
        assertThat(text.out()).contains("(none)");
        assertThat(text.err()).contains("n2");
    }

    @Test
    void anUnknownGroupingAndAFilterWithoutOneAreWrongUse() {
        assertThat(run("top", "--by", "queue").exit()).isEqualTo(2);
        assertThat(run("top", "--filter", "ann").exit()).isEqualTo(2);
        assertThat(requests).isEmpty();
    }
}
