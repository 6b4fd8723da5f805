package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The command line against a scripted REST interface. The contract suite runs it against real
 * nodes.
 */
class MainTest extends ScriptedNode {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s",
                "http://%s/",
                "HTTP://%s/mpreg/#/queues",
                "ws://%s/mpreg/ws",
                "%s?transport=tcp",
                " http://%s/mpreg/api/v1/"
            })
    void everyAddressOfANodeLeadsToIt(String form) {
        replies.add("{'items':[{'node':'web1'}]}");
        environment.put("MPREG_ON", "unknown");
        assertThat(run("node", "ls", "--on", form.formatted(address())).out()).contains("web1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aPasswordFileAndTheContextsMayHaveAByteOrderMark(String encoding) throws IOException {
        Charset charset = Charset.forName(encoding);
        Path password = Files.writeString(home.resolve("password"), "\uFEFFsecret\r\n", charset);
        Files.writeString(
                Files.createDirectories(home.resolve(".config/mpreg"))
                        .resolve("contexts.properties"),
                "\uFEFFshop.url=" + address(),
                charset);
        replies.add("{'items':[]}");
        run(
                "queue",
                "ls",
                "--on",
                "shop",
                "--user",
                "user",
                "--password-file",
                password.toString());
        assertThat(requests).singleElement().asString().contains("Basic dXNlcjpzZWNyZXQ=");
    }

    @Test
    void aListHasAllPages() {
        replies.addAll(
                List.of(
                        "{'items':[{'queue':'a'}],'cursor':'x y'}",
                        "{'items':[{'queue':'b'}],'unanswered':['web2']}"));
        Result result = run("--json", "queue", "ls");
        assertThat(result.out()).startsWith("{\"items\":[{\"queue\":\"a\"},{\"queue\":\"b\"}]");
        assertThat(result.err()).contains("no answer from web2");
        assertThat(requests.get(1)).contains("cursor=x%20y");
    }

    @Test
    void aTableFitsTheTerminalAndShowsControlCharactersAsText() {
        environment.put("COLUMNS", "80");
        replies.add("{'items':[{'queue':'\\u001b[2J" + "q".repeat(200) + "','ready':1234567}]}");
        String table = run("queue", "ls").out();
        assertThat(table).contains("\\u001b[2J", "…", "1234567").doesNotContain("\033");
        assertThat(table.lines()).allMatch(line -> line.length() <= 80);
    }

    @ParameterizedTest
    @CsvSource({"'',2,1", "y,1,1", "mail,0,2"})
    void aPurgeNeedsTheName(String answer, int exit, int sent) {
        replies.addAll(List.of("{'ready':3,'delayed':1}", "{'purged':4}"));
        input = answer;
        Result result = run("queue", "purge", "mail");
        assertThat(result.err()).contains("4 messages of mail");
        assertThat(result.exit()).isEqualTo(exit);
        assertThat(requests).hasSize(sent);
    }

    @Test
    void aTaskThatFailsLaterFailsTheCommand() {
        replies.addAll(
                List.of(
                        "{'total':9}",
                        "{'task':'t','state':'RUNNING'}",
                        "{'state':'FAILED','done':4,'total':9,'error':{'code':'MPREG-1429','detail':'full'}}"));
        assertThat(run("queue", "move", "a", "--to", "b", "-y"))
                .isEqualTo(new Result(1, "4 of 9 done.", "MPREG-1429: full"));
    }

    @Test
    void aRefusalIsJsonForScripts() {
        replies.add("{'code':'MPREG-1404','detail':'no queue'}");
        assertThat(run("queue", "info", "a", "--json"))
                .isEqualTo(
                        new Result(
                                1,
                                "",
                                "{\"code\":\"MPREG-1404\",\"message\":\"MPREG-1404: no queue\"}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "queue",
                "quue ls",
                "pub a",
                "pub a {b",
                "pub a --file missing",
                "top --interval soon",
                "queue discard a --cause=",
                "queue ls --on staging",
                "queue ls --on tcp://127.0.0.1:7400",
                "queue ls --user ann",
                "queue consume a --raw --json",
                "queue consume a --selector=",
                "sub a --selector=",
                "queue send a 1 -H customer=M\uFFFDller",
                "cache invalidate r --key M\uFFFDller",
                "cache put r k",
                "session end",
                "session end --of=",
                "session end s --of ann",
                "bench --bytes 1"
            })
    void wrongUseSendsNothing(String line) {
        assertThat(run(line.isEmpty() ? new String[0] : line.split(" ")).exit()).isEqualTo(2);
        assertThat(requests).isEmpty();
    }

    @Test
    void aStoppedNodeIsUnreachable() {
        node.stop(0);
        assertThat(run("queue", "ls").exit()).isEqualTo(3);
        assertThat(run("check").out()).startsWith("MPREG UNKNOWN - MPREG-1503");
    }

    @ParameterizedTest
    @CsvSource({"HEALTHY,WARNING,1", "DEGRADED,CRITICAL,2", "CRITICAL,WARNING,2"})
    void aCheckReportsTheWorstOfHealthAndAlerts(String status, String severity, int exit) {
        replies.addAll(
                List.of(
                        "{'status':'" + status + "'}",
                        "{'items':[{'severity':'" + severity + "'}]}",
                        "{'totals':{}}"));
        Result result = run("check");
        assertThat(result.exit()).isEqualTo(exit);
        assertThat(result.out()).startsWith(exit == 1 ? "MPREG WARNING" : "MPREG CRITICAL");
    }

    @Test
    void theCredentialsOfAContextGoToItsNodeOnly() throws IOException {
        run(
                "context",
                "add",
                "prod",
                "--token-file",
                Files.writeString(home.resolve("token"), "secret\r\n").toString());
        run("context", "use", "prod");
        environment.remove("MPREG_ON");
        replies.addAll(List.of("{'items':[]}", "{'items':[]}"));
        run("node", "ls");
        run("node", "ls", "--on", address());
        assertThat(requests.get(0)).endsWith("[Bearer secret]");
        assertThat(requests.get(1)).doesNotContain("secret");
        run("context", "rm", "prod");
        assertThat(run("context", "ls").out()).doesNotContain("prod");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue info a", "check"})
    void anOutageThatTheNodeReportsIsARefusal(String line) {
        replies.add("{'code':'MPREG-1503','detail':'the owner is away'}");
        Result result = run(line.split(" "));
        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.out() + result.err())
                .contains("the owner is away")
                .doesNotContain("--on");
    }

    @Test
    void theExitCodeSaysWhetherANodeIsSafeToStop() {
        replies.add("{'node':'a','safe':true}");
        replies.add("{'code':'MPREG-1503','detail':'group g1 has no leader'}");
        assertThat(run("check", "--safe-to-stop").exit()).isZero();
        Result unsafe = run("check", "--safe-to-stop", "b");
        assertThat(unsafe.exit()).isEqualTo(1);
        assertThat(unsafe.out()).contains("group g1 has no leader");
        assertThat(requests.get(0)).contains("/safe-to-stop ");
        assertThat(requests.get(1)).contains("/safe-to-stop?node=b ");
    }

    @Test
    void aRecoverySaysWhatMayBeLostAndActsOnlyWithConsent() {
        String plan =
                "{'registry':{'source':'a','absent':['b','c']},'groups':[{'group':'g1','queues':['mail']}]}";
        replies.addAll(List.of(plan, plan, plan));
        Result refused = run("cluster", "recover");
        assertThat(refused.exit()).isNotZero();
        assertThat(refused.err()).contains("b, c", "start empty: mail");
        assertThat(requests).singleElement().asString().contains("dryRun");

        assertThat(run("cluster", "recover", "--yes").out()).contains("Recovered group g1");
        assertThat(requests.get(2)).startsWith("POST").doesNotContain("dryRun");
    }

    @Test
    void forgettingANodeNeedsConsentAndListsTheEmptiedQueues() {
        assertThat(run("node", "forget", "b").exit()).isNotZero();
        replies.add("{'emptied':['mail'],'replaced':[],'incomplete':[]}");
        assertThat(run("node", "forget", "b", "--yes").out()).containsPattern("emptied +mail");
        assertThat(requests).singleElement().asString().startsWith("DELETE /mpreg/api/v1/nodes/b ");
    }

    @Test
    void theRegistryIsShownWithItsNodes() {
        replies.add(
                "{'registry':'r','index':7,'level':'0.4','heldBackBy':['b'],'nodes':[{'node':'b','state':'AWAY','index':0}]}");
        assertThat(run("cluster", "registry").out())
                .containsPattern("leader +none")
                .containsPattern("level +0.4\\s+heldBackBy +b")
                .containsPattern("b +AWAY");
    }

    @Test
    void aServerWithoutTheWebSocketIsUnreachable() {
        assertThat(run("pub", "a", "1").exit()).isEqualTo(3);
    }

    @Test
    void aListNamesWhatAnyOfItsPagesLacks() {
        replies.add("{'items':[],'cursor':'x','unanswered':['web2']}");
        replies.add("{'items':[],'unanswered':[],'leaderless':['mail']}");
        assertThat(run("queue", "ls").err()).contains("no answer from web2", "queues now: mail");
    }

    @Test
    void aCheckListsTheReceiversBelowItsVerdict() {
        replies.add("{'status':'HEALTHY','reasons':[]}");
        replies.add("{'items':[]}");
        replies.add("{'totals':{}}");
        replies.add(
                "{'items':[{'application':'shop','receiver':'Labels.print(Order)','state':'RUNNING'}]}");
        assertThat(run("check", "--receivers").out())
                .startsWith("MPREG OK")
                .contains("shop", "Labels.print(Order)", "RUNNING");
    }

    @Test
    void aPairWithoutFailoverIsToldOnceAndStillPassesTheCheck() {
        String node = "{'possible':false,'reason':'add a third node'}";
        replies.addAll(
                List.of(
                        "{'status':'HEALTHY'}",
                        "{'items':[]}",
                        "{'totals':{}}",
                        "{'takeover':[" + node + "," + node + "]}",
                        "{'items':[{},{}]}"));
        Result result = run("check");
        assertThat(result.exit()).isZero();
        assertThat(result.out()).startsWith("MPREG OK").hasLineCount(1);
        assertThat(result.err().lines()).containsExactly("No failover: add a third node.");
    }

    @Test
    void aPairWithAWitnessIsToldWhoCouldTakeOverAndWhatHasOneCopy() {
        String registry =
                "{'voters':['a','b','(database)'],'takeover':[{'node':'a','possible':true}]}";
        replies.addAll(
                List.of(
                        "{'status':'HEALTHY'}",
                        "{'items':[]}",
                        "{'totals':{}}",
                        registry,
                        "{'items':[{'queue':'mail'}]}",
                        "{'items':[]}",
                        registry));
        assertThat(run("check").err())
                .contains("Node 'a' could take over.", "One copy only: mail.");
        assertThat(run("cluster", "registry").out())
                .contains("a, b, (database)", "Node 'a' could take over.");
    }

    @Test
    void aWarningDoesNotHideTheReasonOfACriticalCheck() {
        replies.add("{'status':'CRITICAL','reasons':['a: calls fail']}");
        replies.add("{'items':[{'severity':'WARNING','message':'old mail'}]}");
        replies.add("{'totals':{}}");
        assertThat(run("check").out()).startsWith("MPREG CRITICAL - a: calls fail; old mail |");
    }

    @ParameterizedTest
    @CsvSource({"link plan,eu", "link plan --dot,digraph"})
    void thePlanKeepsItsLines(String line, String first) {
        replies.add("{'text':'eu\\n us','dot':'digraph\\n us'}");
        assertThat(run(line.split(" ")).out().lines()).containsExactly(first, " us");
        assertThat(requests.get(0)).contains("/federation/plan");
    }

    @Test
    void settingsKeepTheirTypes() {
        replies.add("{'queue':'a'}");
        run("queue", "configure", "a", "ttlMs=5m", "maxRetries=3", "deadLetter=false", "type=FIFO");
        assertThat(requests.get(0))
                .contains(
                        "{\"ttlMs\":300000,\"maxRetries\":3,\"deadLetter\":false,\"type\":\"FIFO\"}");
    }

    @ParameterizedTest
    @CsvSource({"No space left on device,1", "Broken pipe,0"})
    void lostOutputIsAnErrorUnlessTheReaderHasLeft(String error, int exit) {
        replies.add("{'items':[]}");
        writeError = error;
        Result result = run("--json", "queue", "browse", "q");
        assertThat(result.exit()).isEqualTo(exit);
        assertThat(result.err().contains(error)).isEqualTo(exit != 0);
    }

    @Test
    void aSelectorIsForWaitingMessagesOnly() {
        replies.addAll(List.of("{'items':[],'cursor':'x'}", "{'items':[]}"));
        run("queue", "browse", "q", "--selector", "n>1", "--due");
        assertThat(requests)
                .hasSize(2)
                .allMatch(one -> one.contains("selector=n%3E1&delayed=false"));
        assertThat(run("queue", "browse", "q", "--selector", "n>1", "--dead").err())
                .contains("--selector: it is for waiting messages");
    }

    @Test
    void aPayloadThatTheNodeHasCutIsMarked() {
        replies.add(
                "{'items':[{'sentAt':'2026-01-01T00:00:00Z','payload':{'text':'abc','bytes':92160,'truncated':true}}]}");
        assertThat(run("queue", "browse", "q").out()).endsWith("abc… (cut; 90 KiB in all)");
    }

    @Test
    void aUsageErrorIsEscapedAndJsonForScripts() {
        Result plain = run("queue", "send", "q", "1", "--delay", "\033[2J");
        assertThat(plain.err()).contains("\\u001b[2J", "Usage:").doesNotContain("\033[2J");
        Result json = run("queue", "send", "q", "1", "--delay", "\033[2J", "--json");
        assertThat(json.exit()).isEqualTo(2);
        assertThat(json.err()).startsWith("{\"code\":\"MPREG-1400\"").hasLineCount(1);
        assertThat(run("check", "--none").exit()).isEqualTo(3);
    }

    @Test
    void aPasswordThatTheLocaleCannotReadIsNotSent() {
        environment.put("MPREG_PASSWORD", "gr\uFFFDn");
        assertThat(run("queue", "ls", "--user", "ann").err()).contains("$MPREG_PASSWORD", "LC_ALL");
        assertThat(requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "queue pause ., POST /queues/-/pause?queue=.",
        "queue pause x/../.., POST /queues/-/pause?queue=x%2F..%2F..",
        "queue pause a.b, POST /queues/a.b/pause",
        "cache show r, GET /regions/r",
        "cache get .. a\tb, GET /regions/-/entries/-?region=..&key=a%09b&payload=true",
        "session end s --reason x, DELETE /sessions/s?reason=x",
        "session end --of a&b --reason x, DELETE /sessions?user=a%26b&reason=x"
    })
    void aNameLeadsToItsOwnResource(String line, String request) {
        replies.add("{'done':true}");
        assertThat(run(line.split(" ")).exit()).isZero();
        assertThat(requests.get(0).replace("/mpreg/api/v1", "")).startsWith(request + " ");
    }

    @Test
    void aRevocationThatMissedANodeFails() {
        replies.add("{'ended':1,'unanswered':['web2']}");
        Result result = run("session", "end", "--of", "bob");
        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("bob may still have sessions on web2");
    }

    @Test
    void completionKnowsVerbsAndOptions() {
        assertThat(run("completion").out()).contains("complete -F", "redrive", "--cause");
    }
}
