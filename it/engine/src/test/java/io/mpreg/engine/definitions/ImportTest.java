package io.mpreg.engine.definitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ImportTest extends DefinitionsFixture {

    private static final String NOTHING =
            "{'queues':{},'regions':{},'policies':{},'schedules':{},'federationRules':{}}";

    private Plan prune(String text) {
        NodeDefinitions definitions = definitions();
        Survey survey =
                Survey.of(
                        doors.keySet().stream()
                                .map(id -> new NodeDefinitions(nodes.node(id), caller).survey())
                                .toList());
        return definitions.apply(
                () -> definitions.plan(file(text), Optional.of(survey)), change -> {});
    }

    @Test
    void everyNodeExportsWhatWasImportedAndASecondImportChangesNothing() {
        start("a", "b", "c");
        String replicated =
                SAMPLE.replace("\"reports\": {}", "\"reports\": {\n      \"replicas\": 3\n    }");

        assertThat(apply(replicated)).hasSize(14);

        assertThat(List.of(export("a"), export("b"), export("c"))).containsOnly(replicated);
        at = "c";
        assertThat(apply(replicated)).isEmpty();
        pass(100);
        assertThat(nodes.node("b").cache().spec("prices").orElseThrow().timeToLive())
                .contains(Duration.ofHours(1));
    }

    @Test
    void anOmittedSettingReturnsToTheDefaultOfTheNode() {
        keys.put("mpreg.queue.ttl", "1h");
        start("a");
        apply("{'queues':{'q':{'maxRetries':9,'ttl':0,'maxInFlight':2}}}");
        assertThat(export("a")).contains("\"ttl\": 0");

        assertThat(apply("{'queues':{'q':{}}}"))
                .containsExactly(
                        "change queue q (maxInFlight: 2 → 0, maxRetries: 9 → 3, ttl: 0 → \"1h\")");
        assertThat(export("a")).contains("\"q\": {}");
    }

    @Test
    void aDeclaredGroupGetsTheMessagesBeforeItsFirstConsumer() {
        start("a", "b");
        apply("{'queues':{'q':{'groups':['one','two']}}}");
        pass(100);
        QueueClient queues = nodes.client("b").queues();
        queues.send("q", 7);

        List<Integer> got = new ArrayList<>();
        for (String group : List.of("one", "two")) {
            queues.<Integer>consume(
                    ConsumerSpec.of("q").group(group), Integer.class, one -> got.add(one.body()));
            pass(200);
        }
        assertThat(got).containsExactly(7, 7);
    }

    @Test
    void allThatCannotBeDoneIsRefusedByLineBeforeAnythingChanges() {
        keys.put("mpreg.cache.regions", "fixed ttl=1m");
        keys.put("mpreg.queue.bindings", "bound a.#");
        start("a");
        apply("{'queues':{'p':{'type':'PRIORITY'},'s':{'retainTime':'1d','retainBytes':'1GB'}}}");
        nodes.client("a")
                .schedules()
                .declare("shop", List.of(ScheduleSpec.of("own").cron("@daily").queue("p")));
        String before = export("a");

        assertThatThrownBy(
                        () ->
                                apply(
                                        """
                                        {'queues': {'fine': {},
                                          'p': {},
                                          's': {'retainTime': '2d'},
                                          'wide': {
                                            'replicas': 3},
                                          'bound': {'bindings': {'a.#': {'weight': 2}}}},
                                         'regions': {'fixed': {'ttl': '2m'}},
                                         'schedules': {'own': {'cron': '@hourly', 'queue': 'p'}},
                                         'federationRules': {'out': {'pattern': 'a.#'}}}
                                        """))
                .hasMessageContainingAll(
                        "the file has 7 problems",
                        "line 2: queue 'p': it has type PRIORITY, which cannot change",
                        "line 3: queue 's': it has retainBytes 1GB, which can change but not go",
                        "line 5: queue 'wide': it needs 3 nodes",
                        "line 6: binding 'bound a.#': mpreg.queue.bindings declares it",
                        "line 7: region 'fixed': mpreg.cache.regions declares it",
                        "line 8: schedule 'own': application 'shop' declares it",
                        "line 9: federation rule 'out': this cluster is not federated");
        assertThat(export("a")).isEqualTo(before);
    }

    @Test
    void aViewerMayCompareAndARuleThatForbidsOneChangeStopsAll() {
        keys.put("mpreg.security.rule.hr", "deny administer on payroll to everyone");
        start("a");
        String text = "{'queues':{'open':{},\n'payroll':{}}}";

        MpregException refusal = catchThrowableOfType(MpregException.class, () -> apply(text));

        assertThat(refusal.code()).isEqualTo(ErrorCode.FORBIDDEN);
        assertThat(refusal).hasMessageStartingWith("line 2: queue 'payroll'");
        assertThat(nodes.client("a").queues().list()).isEmpty();
        caller = VIEWER;
        assertThat(definitions().compare(file(text), Optional.empty()).changes()).hasSize(2);
    }

    @Test
    void aFailureMidwayNamesWhatWasAppliedAndWhatWasNot() {
        keys.put("mpreg.queue.max-queues", "2");
        caller = Caller.NODE;
        start("a");

        MpregException failure =
                catchThrowableOfType(
                        MpregException.class,
                        () -> apply("{'queues':{'a':{},'b':{},'c':{},'d':{}}}"));

        assertThat(failure.code()).isEqualTo(ErrorCode.LIMIT_REACHED);
        assertThat(failure)
                .hasMessageContainingAll(
                        "stopped at create queue c: ",
                        "Applied: create queue a, create queue b. Not tried: 1.");
        assertThat(new Fields(failure.details()).objects("applied"))
                .extracting(change -> change.text("name"))
                .containsExactlyElementsOf(nodes.client("a").queues().list());
    }

    @Test
    void pruningCountsMessagesAndSparesWhatHasAnotherSource() {
        keys.put("mpreg.queue.bindings", "bound a.#");
        keys.put("mpreg.cache.regions", "fixed ttl=1m");
        start("a", "b");
        apply(SAMPLE);
        QueueClient queues = nodes.client("b").queues();
        queues.create(QueueSpec.named("busy"));
        queues.consume("busy", Integer.class, one -> {});
        queues.create(QueueSpec.builder("unroutable").maxDepth(5).build());
        queues.bind(QueueBinding.of("invoices", "extra"));
        queues.send("reports", 1);
        queues.send("reports", 2);
        queues.send("audit", 3);
        nodes.client("b").cache("made").configure(RegionSpec.defaults().maxEntries(5));
        nodes.client("b")
                .schedules()
                .declare("shop", List.of(ScheduleSpec.of("own").cron("@daily").queue("busy")));
        pass(200);

        Plan plan =
                prune(
                        NOTHING.replace(
                                "'queues':{}",
                                "'queues':{'invoices':{'type':'PRIORITY','bindings':'refunds.#'}}"));

        assertThat(plan.changes().stream().filter(Change::destroys).map(Change::text))
                .containsExactly(
                        "remove schedule nightly",
                        "remove policy near",
                        "remove region plain: its entries are lost",
                        "remove region prices: its entries are lost",
                        "remove region sessions: its entries are lost",
                        "remove binding invoices extra",
                        "remove binding invoices orders.*.placed",
                        "remove queue audit: its 1 message is lost",
                        "remove queue reports: its 2 messages are lost");
        assertThat(plan.kept())
                .extracting(Plan.Kept::name)
                .containsExactly("bound", "busy", "unroutable", "made");
        pass(3_000);
        assertThat(queues.list()).containsExactly("bound", "busy", "invoices", "unroutable");
        assertThat(nodes.node("b").cache().regions()).containsExactly("fixed", "made");
        assertThat(nodes.client("b").schedules().list()).hasSize(1);
    }

    @Test
    void pruningLeavesTheSectionsThatAFileLacks() {
        start("a");
        apply(SAMPLE);

        assertThat(prune("{'policies':{}}").changes())
                .extracting(Change::text)
                .containsExactly("remove policy near");
    }

    @Test
    void aRegionWithOtherSettingsStartsAgainOnEveryNodeAndThenKeepsItsEntries() {
        start("a", "b", "c");
        nodes.client("c").cache("r").configure(RegionSpec.defaults().maxEntries(5));
        pass(100);
        nodes.client("c").cache("r").put("k", 1);

        at = "b";
        assertThat(apply("{'regions':{'r':{'maxEntries':7}}}"))
                .containsExactly("change region r (maxEntries: 5 → 7): it starts again, empty");
        pass(100);
        assertThat(nodes.client("c").cache("r").get("k")).isEmpty();
        nodes.client("c").cache("r").put("k", 2);
        pass(20_000);

        for (String node : doors.keySet()) {
            assertThat(nodes.node(node).cache().spec("r").orElseThrow().maxEntries()).hasValue(7);
        }
        assertThat(nodes.client("c").cache("r").get("k", Integer.class)).contains(2);
    }

    @Test
    void replicasAreNotGivenUpByOmission() {
        start("a", "b", "c");
        apply("{'queues':{'q':{'replicas':3}}}");

        assertThatThrownBy(() -> apply("{'queues':{'q':{}}}"))
                .hasMessageContaining("it has 3 replicas, and would lose some by default");
        assertThat(apply("{'queues':{'q':{'replicas':1}}}")).hasSize(1);
        assertThat(apply("{'queues':{'q':{}}}")).isEmpty();
    }

    @Test
    void rulesAreCheckedFirstAndImportedAndPrunedWithTheRest() {
        start("a", "b");
        caller = Caller.NODE;
        String text = "{'queues':{'q':{}},'permissionRules':{\n'hr':'%s send on pay to everyone'}}";

        assertThatThrownBy(() -> apply(text.formatted("denny")))
                .hasMessageStartingWith("line 2: permission rule 'hr'");
        assertThat(apply(text.formatted("deny"))).hasSize(2);
        assertThat(export("b")).contains("deny send on pay to everyone");
        assertThat(apply(text.formatted("deny"))).isEmpty();
        assertThat(prune("{'permissionRules':{}}").changes()).hasSize(1);
        assertThat(export("b")).doesNotContain("deny");
    }

    @Test
    void aPauseStaysUnlessTheFileEndsIt() {
        start("a");
        String schedule = "{'schedules':{'s':{'every':'1h','topic':'t'%s}}}";
        apply(schedule.formatted(""));
        nodes.client("a").schedules().pause("s");

        assertThat(apply(schedule.formatted(""))).isEmpty();
        assertThat(apply(schedule.formatted(",'paused':false"))).hasSize(1);
        assertThat(nodes.client("a").schedules().find("s").orElseThrow().paused()).isFalse();
    }

    @Test
    void noClientCanHoldTheLockOfImports() {
        start("a");

        assertThatThrownBy(() -> nodes.client("a").locks().tryAcquire("mpreg.definitions"))
                .hasMessageContaining("the locks below 'mpreg.' belong to the node");
        assertThat(apply("{'queues':{'q':{}}}")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"{}, PT0S", "{}, PT1H", "{'retainTime':'1d'}, PT0S"})
    void anEmptyQueueThatGetsAMessageDuringTheImportIsNotPruned(String settings, Duration delay) {
        start("a", "b");
        apply("{'queues':{'old':" + settings + "}}");
        Survey survey = definitions().survey();
        at = "b";
        Plan plan = definitions().plan(file("{'queues':{}}"), Optional.of(survey));
        QueueClient queues = nodes.client("b").queues();
        queues.send("old", QueueMessage.of(1).delay(delay));

        assertThatThrownBy(() -> definitions().apply(() -> plan, change -> {}))
                .hasMessageContaining("stopped at remove queue old: it was empty");
        assertThat(queues.list()).containsExactly("old");
    }

    @Test
    void anEmptySectionCountsWhatItLacksIfTheCallerMayListThat() {
        start("a");
        apply("{'queues':{'q':{}},'permissionRules':{'hr':'deny send on pay to everyone'}}");
        String text = "{'queues':{},'permissionRules':{}}";

        assertThat(definitions().compare(file(text), Optional.empty()).unlisted()).isEqualTo(2);
        caller = user("mpreg-client");
        assertThat(definitions().plan(file(text)).unlisted()).isEqualTo(1);
    }

    @Test
    void aComparisonRefusesAWrongRule() {
        start("a");
        caller = VIEWER;
        String text = "{'permissionRules':{\n'hr':'%s send on pay to everyone'}}";

        assertThatThrownBy(
                        () ->
                                definitions()
                                        .compare(file(text.formatted("denny")), Optional.empty()))
                .hasMessageStartingWith("line 2: permission rule 'hr'");
        assertThat(definitions().compare(file(text.formatted("deny")), Optional.empty()).changes())
                .hasSize(1);
    }

    @Test
    void onlyAnAdministratorImportsRulesAndNoneThatLockAdministratorsOut() {
        keys.put("mpreg.transport.secured", "true");
        start("a");
        String text = "{'queues':{'q':{}},'permissionRules':{'r':'deny all on # to %s'}}";
        String before = export("a");

        assertThatThrownBy(() -> apply(text.formatted("user:bob")))
                .hasMessageContaining("this needs the role mpreg-admin");
        caller = user("mpreg-admin");
        assertThatThrownBy(() -> apply(text.formatted("user:ann")))
                .hasMessageContaining("lock out");
        caller = Caller.NODE;
        assertThatThrownBy(() -> apply(text.formatted("everyone")))
                .hasMessageContaining("lock out");
        assertThat(export("a")).isEqualTo(before);
    }

    private static Caller user(String role) {
        return new Caller("http", "ann", Set.of(role), Caller.Origin.REMOTE);
    }

    @Test
    void aPayloadThatIsANumberIsExportedAsItIs() {
        start("a");
        apply("{'schedules':{'s':{'every':'1h','topic':'t','payload':119.00}}}");

        assertThat(export("a")).contains("\"payload\": 119.00,");
    }

    @Test
    void threeRetriesThatAreSetDifferFromTheDefault() {
        start("a");
        String three = "{'queues':{'q':{'maxRetries':3}}}";
        apply(three);
        assertThat(export("a")).contains("\"maxRetries\": 3");
        assertThat(apply(three)).isEmpty();

        assertThat(apply("{'queues':{'q':{}}}"))
                .containsExactly("change queue q (maxRetries: 3 → default)");
        assertThat(export("a")).doesNotContain("maxRetries");
        assertThat(apply(three)).containsExactly("change queue q (maxRetries: default → 3)");
        assertThat(apply(three)).isEmpty();
    }
}
