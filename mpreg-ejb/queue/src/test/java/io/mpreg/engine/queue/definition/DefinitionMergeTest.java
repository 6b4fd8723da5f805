package io.mpreg.engine.queue.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.registry.spi.Definition;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The merge of two queues of one name. */
class DefinitionMergeTest {
    private static final QueueSettings PLAIN = QueueEngineSettings.defaults().queue();
    private static final QueueSettings BY_SIZE =
            PLAIN.withRetention(Optional.empty(), OptionalLong.of(1 << 20));
    private static final QueueSettings PRIORITY =
            QueueArguments.settings(QueueSpec.builder("q").type(QueueType.PRIORITY).build(), PLAIN);

    private static Definition at(String home, QueueSettings settings) {
        QueueHome where = new QueueHome(settings.replicas() > 1, home);
        return Definition.provisional(
                home.hashCode(),
                QueueDefinition.of(where, StoredQueue.fresh("q", settings, "")).toBytes());
    }

    private static QueueDefinition merge(QueueSettings present, QueueSettings arriving) {
        return QueueDefinition.of(
                new DefinitionMerge(PLAIN).merge(at("present", present), at("arriving", arriving)));
    }

    @Test
    void aStreamKeepsItsHomeAndItsSettingsAgainstAQueue() {
        assertThat(merge(PRIORITY, BY_SIZE).home().id()).isEqualTo("arriving");
        assertThat(merge(PRIORITY, BY_SIZE).settings()).isEqualTo(BY_SIZE);
        assertThat(merge(BY_SIZE, PRIORITY).home().id()).isEqualTo("present");
    }

    @Test
    void aReplicatedQueueKeepsItsReplicasAndTakesTheRetentionIfItCan() {
        assertThat(merge(BY_SIZE, PLAIN.withReplicas(3)).settings())
                .isEqualTo(BY_SIZE.withReplicas(3));
        assertThat(merge(BY_SIZE, PRIORITY.withReplicas(3)).settings())
                .isEqualTo(PRIORITY.withReplicas(3));
    }

    @Test
    void theLimitsOfTwoStreamsAreNotMixed() {
        QueueSettings byAge =
                PLAIN.withRetention(Optional.of(Duration.ofHours(1)), OptionalLong.empty());
        assertThat(merge(BY_SIZE, byAge).settings()).isEqualTo(BY_SIZE);
    }

    @Test
    void theLowerLimitsOfDeliveriesWin() {
        QueueSettings one = PLAIN.withThrottle(OptionalDouble.of(5), OptionalInt.empty());
        QueueSettings other = PLAIN.withThrottle(OptionalDouble.of(9), OptionalInt.of(2));
        assertThat(merge(other, one).settings())
                .isEqualTo(PLAIN.withThrottle(OptionalDouble.of(5), OptionalInt.of(2)));
        assertThat(merge(BY_SIZE, one).settings().ratePerSecond()).hasValue(5);
    }
}
