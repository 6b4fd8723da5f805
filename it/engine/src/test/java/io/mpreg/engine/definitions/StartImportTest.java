package io.mpreg.engine.definitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.time.Platform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class StartImportTest {

    private static final String FIRST = "{'queues':{'q':{'maxRetries':1,'replicas':3}}}";
    private static final String SECOND = "{'queues':{'q':{'maxRetries':2,'replicas':3}}}";
    private static final String CONFLICTING = "{'queues':{'new':{},'q':{'type':'PRIORITY'}}}";

    @TempDir Path data;

    private final Map<String, String> keys = new HashMap<>();
    private final Map<String, StartImport> imports = new HashMap<>();
    private NodeConfiguration next;
    private SimulatedNodes nodes;

    @BeforeEach
    void createNetwork() {
        nodes = network(1);
    }

    private SimulatedNodes network(long seed) {
        return new SimulatedNodes(seed, data, given -> next.node()).inMemory();
    }

    @AfterEach
    void stop() {
        imports.values().forEach(StartImport::close);
        imports.keySet().forEach(nodes::kill);
        nodes.close();
    }

    private NodeConfiguration configure(String id, String text) {
        Path file = data.resolve(id + ".json");
        try {
            Files.writeString(file, text.contains("\"") ? text : text.replace('\'', '"'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        keys.put("mpreg.node.id", id);
        keys.put("mpreg.node.data-dir", data.resolve(id).toString());
        keys.put("mpreg.node.definitions", file.toString());
        return NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key)));
    }

    private void start(String text, String... ids) {
        for (String id : ids) {
            next = configure(id, text);
            var group = nodes.network().group(id);
            imports.put(
                    id,
                    StartImport.begin(
                            nodes.start(group),
                            group.platform(),
                            next.definitions().orElseThrow()));
        }
    }

    private void restart(String id, String text) {
        imports.remove(id).close();
        nodes.stop(id);
        start(text, id);
        pass(6);
    }

    private void pass(int seconds) {
        nodes.advance(Duration.ofSeconds(seconds));
    }

    private int retries() {
        return nodes.node("a").queues().catalog().all().get("q").settings().maxRetries();
    }

    private static String export(LocalNode node) {
        return new String(
                new NodeDefinitions(node, Caller.NODE).export(EnumSet.allOf(Section.class)),
                StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void threeNodesThatStartTogetherAreReadyOnlyWithTheirFile(long seed) {
        nodes.close();
        nodes = network(seed);
        start(DefinitionsFixture.SAMPLE, "a", "b", "c");

        for (int step = 0; step < 1_000 && !nodes.node("c").isReady(); step++) {
            nodes.advance(Duration.ofMillis(10));
        }

        assertThat(nodes.node("c").isReady()).isTrue();
        assertThat(export(nodes.node("c"))).isEqualTo(DefinitionsFixture.SAMPLE);
        pass(3);
        assertThat(imports.keySet()).allMatch(id -> nodes.node(id).isReady());
        assertThat(export(nodes.node("a"))).isEqualTo(DefinitionsFixture.SAMPLE);
    }

    @Test
    void aNodeWaitsForTheMembersThatItsFileNeeds() {
        start(FIRST, "a", "b");
        pass(8);
        assertThat(nodes.node("a").registry().orElseThrow().isReady()).isTrue();
        assertThat(nodes.node("a").isReady()).isFalse();

        start(FIRST, "c");
        pass(8);

        assertThat(nodes.node("a").isReady()).isTrue();
        assertThat(retries()).isEqualTo(1);
    }

    @Test
    void anOlderFileUndoesNothingUnlessANodeGoesBackToIt() {
        start(FIRST, "a", "b", "c");
        pass(8);

        restart("b", SECOND);
        assertThat(retries()).isEqualTo(2);

        restart("c", FIRST);
        assertThat(nodes.node("c").isReady()).isTrue();
        assertThat(retries()).isEqualTo(2);

        restart("b", FIRST);
        assertThat(retries()).isEqualTo(1);
    }

    @Test
    void aClusterThatRestartsWithAFileThatItCannotTakeServesAndTellsWhy() {
        start("{'queues':{'q':{}}}", "a", "b", "c");
        pass(8);

        List.of("a", "b", "c").forEach(id -> restart(id, CONFLICTING));

        QueueClient queues = nodes.client("a").queues();
        assertThat(imports.keySet()).allMatch(id -> nodes.node(id).isReady());
        assertThat(healthReasons("b"))
                .contains("is not imported", "MPREG-1409")
                .doesNotContain("'q'");
        assertThat(queues.list()).containsExactly("q");
        queues.delete("q");
        pass(12);
        assertThat(healthReasons("b")).doesNotContain("is not imported");
        assertThat(queues.list()).containsExactly("new", "q");
    }

    @Test
    void aRefusedFileDoesNotUndoItsCorrectionLater() {
        start("{'queues':{'q':{}}}", "a", "b", "c");
        pass(8);
        restart("b", CONFLICTING);
        restart("c", "{'queues':{'new':{'maxRetries':7}}}");

        nodes.client("a").queues().delete("q");
        pass(12);

        assertThat(export(nodes.node("a")))
                .contains("\"maxRetries\": 7")
                .doesNotContain("PRIORITY");
    }

    @Test
    void aClusterDoesNotServeWithoutTheRulesOfItsFirstFile() {
        start("{'permissionRules':{'hr':'denny send on pay to everyone'}}", "a", "b", "c");
        pass(8);

        assertThat(imports.keySet()).noneMatch(id -> nodes.node(id).isReady());
        assertThat(healthReasons("a")).contains("is not imported", "MPREG-1400");
    }

    private String healthReasons(String id) {
        return nodes.node(id).monitor().client().health().reasons().toString();
    }

    private LocalNode alone(String text) {
        NodeConfiguration configuration = configure("lone", text);
        Platform platform = nodes.network().group("lone").platform();
        LocalNode node = LocalNode.start(configuration.node(), platform);
        try {
            StartImport.begin(node, platform, configuration.definitions().orElseThrow()).close();
            return node;
        } catch (RuntimeException e) {
            node.close();
            throw e;
        }
    }

    @Test
    void aRestartCreatesWhatIsMissingAndKeepsWhatOperatorsHaveChanged() {
        String text = "{'queues':{'gone':{},'q':{'maxRetries':1}}}";
        try (LocalNode node = alone(text)) {
            new NodeDefinitions(node, Caller.NODE)
                    .plan(DefinitionsFixture.file("{'regions':{'r':{'ttl':'1h'}}}"))
                    .run(() -> {}, change -> {});
            QueueClient queues = node.sessions().detached(Caller.NODE).client().queues();
            queues.delete("gone");
            queues.configure(QueueSpec.builder("q").maxRetries(9).build());
        }

        try (LocalNode node = alone("// the same\n" + text)) {
            assertThat(export(node)).contains("\"gone\"", "\"maxRetries\": 9");
            assertThat(node.cache().spec("r").orElseThrow().timeToLive())
                    .contains(Duration.ofHours(1));
            assertThat(new NodeDefinitions(node, Caller.NODE).survey().kept())
                    .containsOnlyKeys("queue gone", "queue q");
        }
        assertThatThrownBy(() -> alone("{'queues':{'q':{\n'type':'PRIORITY'}}}"))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContaining("lone.json, line 2: queue 'q': it has type FIFO");
    }

    @Test
    void whoeverCreatesAQueueBeforeTheImportGivesItTheTypeOfTheFile() {
        keys.put("mpreg.queue.bindings", "q a.#");

        try (LocalNode node = alone("{'queues':{'q':{'type':'PRIORITY'}}}")) {
            assertThat(node.queues().catalog().all().get("q").settings().type())
                    .isEqualTo(QueueType.PRIORITY);
        }
    }

    @Test
    void aBadFileFailsTheConfigurationByLine() {
        assertThatThrownBy(() -> configure("a", "{'queues':{'q':{\n'tll':'1h'}}}"))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContaining(
                        "a.json, line 2: queue 'q': there is no setting 'tll'; did you mean 'ttl'?");
    }
}
