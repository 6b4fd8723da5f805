package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.registry.RegistrySteps;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backups and restores on the survivor of a pair with a witness. */
@Tag("slow")
class PairBackupTest extends BackupFixture {

    private void formPair() {
        nodes = new RegistrySteps(1, "mpreg.queue.replicas", "mail=1").formPair();
    }

    private void survive(String lost, boolean restarts) {
        nodes.cutPower(lost);
        pass(6_000);
        if (restarts) {
            nodes.cutPower(at);
            nodes.start(at).pass(6_000);
        }
        NodeConfiguration configuration =
                ConfigKeys.read(
                        Map.of("mpreg.node.id", at, "mpreg.node.data-dir", data.toString()));
        doors.put(
                at,
                new Administration(
                        nodes.node(at),
                        configuration.node(),
                        nodes.platform(at),
                        configuration.operator().effective(key -> "test")));
    }

    @ParameterizedTest
    @CsvSource({"a, b, false", "b, a, true"})
    void aQueueComesBackWithItsReplicas(String lost, String survivor, boolean restarts) {
        at = survivor;
        formPair();
        queues(lost).create(QueueSpec.builder("mail").replicas(3).build());
        fill("mail", 0, 10);
        survive(lost, restarts);
        send(200, "GET /backup");
        stop();

        formPair();
        survive(lost, restarts);
        RestObject restored = restore("{}");
        assertThat(restored.text("phase")).as("%s", restored).isEqualTo("DONE");
        nodes.start(lost).awaitPair().cutPower(survivor);
        pass(6_000);

        at = lost;
        assertThat(drain("mail")).isEqualTo(range(0, 10));
    }
}
