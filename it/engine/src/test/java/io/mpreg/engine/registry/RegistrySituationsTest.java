package io.mpreg.engine.registry;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.node.ClusterRepair;
import io.mpreg.engine.registry.spi.RegistryStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The starts, stops, crashes and losses of nodes that a cluster must get through. */
@Tag("slow")
class RegistrySituationsTest {
    private static final String KEY = "mpreg.cluster.without-majority";

    private RegistrySteps lab = new RegistrySteps(1);

    @AfterEach
    void stop() {
        lab.close();
    }

    private void configure(String... keys) {
        lab.close();
        lab = new RegistrySteps(1, keys);
    }

    private static String[] ids(int nodes) {
        return List.of("a", "b", "c", "d", "e", "f", "g").subList(0, nodes).toArray(String[]::new);
    }

    @ParameterizedTest
    @CsvSource({"1,1", "2,2", "3,3", "4,3", "5,5", "7,5"})
    void theVotersAreOneTwoThreeOrFive(int nodes, int voters) {
        lab.form(ids(nodes));
        lab.assertOneRegistry();
        assertThat(lab.status("a").voters()).hasSize(voters);
        lab.create(ids(nodes)[nodes - 1], "q");
        for (String id : ids(nodes)) {
            assertThat(lab.publish(id, "q", 1).queues()).containsExactly("q");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void aRestartedNodeConfirmsNothingBeforeItIsCurrent(int nodes) {
        lab.form(ids(nodes));
        lab.leave("b");
        lab.create("a", "t");
        lab.collect("a", "name", "t");
        long began = lab.network().time().nanos();
        lab.launch("b");

        PublishReceipt receipt = lab.publish("b", "t", 7);

        assertThat(Duration.ofNanos(lab.network().time().nanos() - began))
                .as("virtual time")
                .isLessThan(Duration.ofSeconds(1));
        assertThat(receipt.queues()).containsExactly("t");
        assertThat(lab.collect("a", "name", "t")).containsExactly(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"abc", "acb", "bac", "bca", "cab", "cba"})
    void threeFreshNodesFoundOneRegistryInAnyOrder(String order) {
        lab.network().seeds("a", "b", "c");
        for (String id : order.split("")) {
            lab.launch(id);
            lab.pass(12_000);
            assertThat(lab.status(id).current()).isEqualTo(lab.running().size() > 1);
        }
        lab.assertOneRegistry();
        assertThat(lab.log.warnings).noneMatch(line -> line.contains("two registries"));
    }

    @Test
    void aWipedNodeThatFindsNobodySaysWhomItWaitsFor() {
        lab.form("a", "b", "c").create("a", "q");
        lab.cutPower("c");
        lab.wipe("c");
        lab.network().isolate("c");
        lab.start("c");

        assertThat(fails(ErrorCode.UNAVAILABLE, () -> lab.send("c", "q", QueueMessage.of(1))))
                .hasMessageContaining("waits for [a, b]")
                .hasMessageContaining(KEY);
        fails(ErrorCode.UNAVAILABLE, () -> lab.publish("c", "q", 1));
        fails(ErrorCode.UNAVAILABLE, () -> lab.collect("c", "name", "q"));
        assertThat(lab.node("c").registry().orElseThrow().isReady()).isFalse();
        assertThat(lab.log.warnings)
                .anyMatch(line -> line.contains("waits for [a, b]") && line.contains(KEY));

        lab.heal();
        lab.assertOneRegistry();
        assertThat(lab.publish("c", "q", 2).queues()).containsExactly("q");
        assertThat(lab.status("a").voters()).containsExactly("a", "b", "c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void afterOneOfTwoStopsInOrderTheOtherIsTheOnlyVoter(String stopping) {
        String other = stopping.equals("a") ? "b" : "a";
        lab.form("a", "b").leave(stopping);
        assertThat(lab.status(other).voters()).containsExactly(other);
        lab.assertCanDoEverything(other);

        lab.cutPower(other);
        lab.start(other);
        lab.assertCanDoEverything(other);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void afterOneOfTwoCrashesTheOtherStaysCurrentAndDefinesProvisionally(String crashing) {
        String other = crashing.equals("a") ? "b" : "a";
        lab.form("a", "b").create(other, "old");
        lab.collect(crashing, "name", "old");
        lab.cutPower(crashing);
        for (int i = 0; i < 10; i++) {
            lab.pass(2_000);
            assertThat(lab.publish(other, "old", i).durables()).containsExactly("name");
        }
        lab.create(other, "new");
        assertThat(lab.node(other).queues().ownership().isProvisional("new")).isTrue();
        lab.publish(other, "new", 1);

        lab.cutPower(other);
        lab.start("a", "b");
        lab.pass(5_000);

        lab.assertOneRegistry();
        assertThat(lab.waiting(crashing, "new")).containsExactly(1);
        assertThat(lab.collect(crashing, "name", "old")).hasSize(10);
    }

    @Test
    void aPairThatIsToRefuseKeepsItsDefinitionsAndMakesNoNewOnes() {
        configure(KEY, "refuse");
        lab.form("a", "b").create("b", "old");
        lab.cutPower("a");
        lab.pass(10_000);
        assertThat(lab.publish("b", "old", 1).queues()).containsExactly("old");
        assertThat(fails(ErrorCode.UNAVAILABLE, () -> lab.create("b", "new")))
                .hasMessageContaining("[a]")
                .hasMessageContaining(KEY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"abc", "acb", "bac", "bca", "cab", "cba"})
    void afterOneOfThreeCrashesAndOneStopsTheLastCanDoEverything(String order) {
        String[] ids = order.split("");
        lab.form("a", "b", "c").cutPower(ids[0]);
        lab.pass(6_000);
        lab.leave(ids[1]);
        lab.pass(100);
        lab.assertCanDoEverything(ids[2]);

        lab.start(ids[0], ids[1]);
        lab.assertOneRegistry();
        assertThat(lab.status("a").voters()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"3,ab", "3,ac", "3,bc", "5,cde", "5,abe"})
    void afterAllCrashAnyMajorityServes(int nodes, String returning) {
        lab.form(ids(nodes)).create(returning.substring(0, 1), "q");
        lab.cutPower(ids(nodes));
        lab.start(returning.split(""));
        lab.assertCanDoEverything(returning.substring(1, 2));
        assertThat(lab.publish(returning.substring(1, 2), "q", 1).queues()).containsExactly("q");
    }

    @ParameterizedTest
    @CsvSource({"2,true", "2,false", "3,true", "3,false"})
    void podsWithoutDisksReplaceEachOther(int pods, boolean inOrder) {
        List<String> present = new ArrayList<>(List.of(ids(pods)));
        lab.form(ids(pods)).create("a", "q");
        for (int i = 0; i < 22; i++) {
            String old = present.remove(0);
            if (inOrder) {
                lab.leave(old);
            } else {
                lab.cutPower(old);
            }
            present.add("pod" + i);
            lab.network().seeds(present.toArray(String[]::new));
            lab.start("pod" + i);
            lab.pass(inOrder ? 0 : 20_000);
            if (pods == 2 && !inOrder) {
                // The crash of one of two looks like a cut.
                assertThat(lab.repair("pod" + i).recover().registry()).isPresent();
            }
            lab.assertCanDoEverything("pod" + i);
        }
        lab.pass(6_000);
        assertThat(lab.at("pod21").list()).contains("q");
        assertThat(lab.status("pod21").voters()).containsExactlyInAnyOrderElementsOf(present);
        assertThat(lab.status("pod21").nodes()).hasSize(pods + 16);
    }

    @Test
    void newPodsTakeOverFromOldOnesThatStopAtOnce() {
        lab.form("a", "b", "c").create("a", "q");
        lab.publish("a", "q", 1);
        lab.start("d", "e", "f");
        List.of("a", "b", "c").forEach(id -> lab.node(id).queues().ownership().announceLeaving());
        List.of("a", "b", "c").forEach(id -> lab.node(id).prepareToLeave());
        List.of("a", "b", "c").forEach(lab::leave);
        lab.pass(100);

        lab.assertCanDoEverything("d");
        assertThat(lab.waiting("e", "q")).containsExactly(1);
        lab.pass(Duration.ofMinutes(11).toMillis());
        assertThat(lab.status("d").nodes())
                .extracting(RegistryStatus.Node::node)
                .containsExactly("d", "e", "f");
        assertThat(lab.status("d").voters()).containsExactly("d", "e", "f");
    }

    @ParameterizedTest
    @CsvSource({"2,a", "2,b", "3,ab", "3,bc"})
    void theRegistryGoesOnWhenMostVotersReturnWithEmptyDisks(int nodes, String wiped) {
        String[] lost = wiped.split("");
        lab.form(ids(nodes)).create(lost[0], "q");
        lab.cutPower(lost);
        Arrays.stream(lost).forEach(lab::wipe);
        lab.start(lost);
        lab.pass(8_000);

        lab.assertOneRegistry();
        lab.assertCanDoEverything(lost[0]);
        assertThat(lab.publish(lost[0], "q", 1).queues()).containsExactly("q");
        assertThat(lab.log.warnings).anyMatch(line -> line.contains("lacks 1 queues"));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void aForgottenNodeLosesItsQueuesAndBringsTheirMessagesIfItReturns(int nodes) {
        lab.form(ids(nodes));
        for (String queue : List.of("kept", "deleted")) {
            lab.create("a", queue);
            lab.publish("a", queue, 1);
        }
        fails(ErrorCode.CONFLICT, () -> lab.repair("b").forget("a"));
        fails(ErrorCode.NOT_FOUND, () -> lab.repair("b").forget("nobody"));
        lab.cutPower("a");
        lab.pass(6_000);

        assertThat(lab.repair("b").forget("a").emptied()).containsExactly("deleted", "kept");

        assertThat(lab.publish("b", "kept", 2).queues()).containsExactly("kept");
        assertThat(lab.at("b").delete("deleted")).isTrue();
        assertThat(lab.status("b").nodes()).noneMatch(node -> node.node().equals("a"));
        assertThat(lab.status("b").provisional()).isZero();

        lab.start("a");
        lab.pass(3_000);
        assertThat(lab.waiting("a", "kept")).containsExactly(2, 1);
        assertThat(lab.at("a").list()).containsExactly("kept");
    }

    @Test
    void forgettingANodeReplacesItsReplicas() {
        lab.form("a", "b", "c").at("a").create(QueueSpec.builder("r").replicas(3).build());
        lab.start("d").cutPower("a");
        lab.pass(8_000);

        assertThat(lab.repair("b").forget("a").replaced()).hasSize(1);

        lab.pass(5_000);
        assertThat(lab.application("d").replicas().groups().get(0).nodes())
                .containsExactly("b", "c", "d");
    }

    @Test
    void aRecoveryGoesOnFromTheSurvivorAndTakesInWhatReturns() {
        lab.form("a", "b", "c").at("a").create(QueueSpec.builder("r").replicas(3).build());
        lab.send("a", "r", QueueMessage.of(1));
        lab.pass(1_000);
        lab.isolate("c");
        lab.create("a", "later");
        lab.publish("a", "later", 5);
        lab.send("a", "r", QueueMessage.of(2));
        lab.cutPower("a", "b");
        lab.heal();

        ClusterRepair.Losses losses = lab.repair("c").losses();
        assertThat(losses.registry())
                .contains(new ClusterRegistry.Recovery("c", List.of("a", "b")));
        assertThat(losses.groups())
                .singleElement()
                .matches(
                        group ->
                                group.source().orElseThrow().node().equals("c")
                                        && group.queues().equals(List.of("r")));
        fails(ErrorCode.UNAVAILABLE, () -> lab.create("c", "q"));

        lab.repair("c").recover();

        lab.assertCanDoEverything("c");
        lab.send("c", "r", QueueMessage.of(3));
        assertThat(lab.waiting("c", "r")).containsExactly(1, 3);

        lab.start("a", "b");
        lab.pass(15_000);
        lab.assertOneRegistry();
        assertThat(lab.waiting("c", "later")).containsExactly(5);
        assertThat(lab.waiting("a", "r")).containsExactly(1, 3, 2);
        assertThat(lab.application("c").replicas().groups())
                .filteredOn(group -> group.queues().contains("r"))
                .singleElement()
                .matches(group -> group.nodes().size() == 3 && group.isHealthy());
    }

    @Test
    void aGroupCountsAsLostWhileItsSurvivorStillTakesItselfForTheLeader() {
        lab.form("a", "b", "c").at("a").create(QueueSpec.builder("r").replicas(3).build());
        lab.send("a", "r", QueueMessage.of(1));
        lab.pass(1_000);
        String leader = lab.application("a").replicas().groups().get(0).leader().orElseThrow();
        lab.cutPower(
                Stream.of("a", "b", "c")
                        .filter(node -> !node.equals(leader))
                        .toArray(String[]::new));
        for (int waited = 0;
                waited < 20_000 && lab.repair(leader).losses().groups().isEmpty();
                waited += 50) {
            lab.pass(50);
        }
        assertThat(lab.application(leader).replicas().groups().get(0).leader()).contains(leader);

        lab.pass(10_000);
        assertThat(lab.repair(leader).recover().groups()).hasSize(1);
        assertThat(lab.waiting(leader, "r")).containsExactly(1);
        assertThat(lab.repair(leader).losses().groups()).isEmpty();
    }

    @Test
    void aGroupWithTwoEmptyDisksIsRecoveredAndOneWithThreeStartsEmpty() {
        lab.form("a", "b", "c").at("a").create(QueueSpec.builder("r").replicas(3).build());
        lab.send("a", "r", QueueMessage.of(1));
        lab.start("d", "e");
        lab.cutPower("a", "b");
        List.of("a", "b").forEach(lab::wipe);
        lab.start("a", "b").pass(8_000);
        assertThat(lab.repair("d").recover().groups()).hasSize(1);
        assertThat(lab.waiting("d", "r")).containsExactly(1);

        lab.pass(8_000);
        String[] holders =
                lab.application("d").replicas().groups().get(0).nodes().toArray(String[]::new);
        assertThat(holders).hasSize(3);
        lab.cutPower(holders);
        Arrays.stream(holders).forEach(lab::wipe);
        lab.start(holders).pass(8_000);
        assertThat(lab.repair("d").recover().groups())
                .singleElement()
                .matches(group -> group.source().isEmpty());
        lab.send("e", "r", QueueMessage.of(2));
        assertThat(lab.waiting("d", "r")).containsExactly(2);
    }

    @Test
    void twoClustersOfOneNameMergeAndSaySo() {
        lab.network().seeds("a");
        lab.start("a", "b");
        lab.create("a", "q");
        lab.publish("a", "q", 1);
        List.of("c", "d")
                .forEach(id -> List.of("a", "b").forEach(other -> lab.network().cut(id, other)));
        lab.network().seeds("c");
        lab.start("c", "d");
        lab.create("d", "q");
        lab.collect("d", "name", "q");
        lab.publish("c", "q", 2);
        assertThat(lab.status("c").id()).isNotEqualTo(lab.status("a").id());

        lab.heal();

        lab.assertOneRegistry();
        assertThat(lab.publish("a", "q", 3).durables()).containsExactly("name");
        assertThat(lab.waiting("c", "q")).containsExactly(1, 2, 3);
        assertThat(lab.log.warnings)
                .anyMatch(
                        line ->
                                line.contains("two registries")
                                        && line.contains("mpreg.node.cluster"));
    }

    @ParameterizedTest
    @CsvSource({"a,1", "a,3", "b,3", "ab,3", "abc,3"})
    void anOldJournalOfTheRegistryLosesNothing(String restored, int nodesThen) {
        lab.form(ids(nodesThen)).create("a", "old");
        Map<String, HeapDisk> backups = new HashMap<>();
        Arrays.stream(restored.split("")).forEach(id -> backups.put(id, lab.backUpRegistry(id)));
        Arrays.stream(ids(3)).filter(id -> !lab.running().contains(id)).forEach(lab::start);
        for (String id : ids(3)) {
            lab.create(id, id);
            lab.publish(id, id, 1);
        }
        lab.cutPower(ids(3));
        backups.forEach(lab::registryDisk);

        lab.start(ids(3)).pass(40_000);

        lab.assertOneRegistry();
        lab.assertCanDoEverything("a");
        for (String id : ids(3)) {
            lab.publish("c", id, 2);
            assertThat(lab.waiting("b", id)).containsExactly(1, 2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aVoterWhoseDiskFailsHoldsNobodyUp(String failing) {
        lab.form("a", "b", "c");
        lab.registryDisk(failing).failing(true);

        lab.create("c", "q");
        lab.pass(5_000);
        assertThat(lab.publish(failing, "q", 1).queues()).containsExactly("q");
        assertThat(lab.log.warnings)
                .anyMatch(
                        line ->
                                line.contains("cannot store its copy")
                                        && line.contains("free space"));

        lab.registryDisk(failing).failing(false);
        lab.pass(70_000);
        lab.log.errors.removeIf(line -> line.contains("MPREG-3001: the replica of group registry"));
        lab.cutPower("a", "b", "c");
        lab.start(failing, "c");
        assertThat(lab.waiting(failing, "q")).containsExactly(1);
    }
}
