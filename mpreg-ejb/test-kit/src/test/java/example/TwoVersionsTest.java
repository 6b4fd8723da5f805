package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The methods of an old version failed the messages and calls that the new one could read. */
class TwoVersionsTest {

    @Singleton
    public static class Old {
        public enum OldFormat {
            PAPER
        }

        public record OldJob(OldFormat format) {}

        @MpregConsumer(queue = "print")
        public void print(OldJob job) {}

        @MpregFunction("price")
        public int price(OldJob job) {
            return 1;
        }
    }

    @Singleton
    public static class New {
        public enum Format {
            PAPER,
            AUDIO
        }

        public record Job(Format format, Integer copies) {
            public Job {
                copies = copies == null ? 2 : copies;
            }
        }

        final List<Job> printed = new CopyOnWriteArrayList<>();

        @MpregConsumer(queue = "print")
        public void print(Job job) {
            printed.add(job);
        }

        @MpregFunction("price")
        public int price(Job job) {
            return job.copies();
        }
    }

    @Test
    void theFirstNodeWithTheNewVersionGetsWhatTheOthersCannotRead() {
        try (TestCluster cluster = TestCluster.start(Old.class)) {
            MpregClient mpreg = cluster.nodes().get(0).client();
            Map<String, String> audio = Map.of("format", "AUDIO");
            mpreg.queues().send("print", audio);
            cluster.settle();

            ClusterNode last = cluster.nodes().get(2);
            last.restartWith(New.class);
            cluster.advance(Duration.ofSeconds(1));

            assertThat(last.bean(New.class).printed)
                    .containsExactly(new New.Job(New.Format.AUDIO, 2));
            assertThat(mpreg.rpc().call("price", audio).as(Integer.class)).isEqualTo(2);
        }
    }
}
