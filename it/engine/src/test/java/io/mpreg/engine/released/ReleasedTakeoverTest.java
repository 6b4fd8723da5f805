package io.mpreg.engine.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.node.Archives;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The workflow of {@link SignalRecorder#takeover} goes on. Never regenerate an archive. */
@ParameterizedClass
@ValueSource(strings = {"0.4.0/takeover-node", "0.5.0/takeover-node"})
@Tag("slow")
class ReleasedTakeoverTest extends OpenedArchive {

    ReleasedTakeoverTest(String name) {
        super(name);
    }

    @Test
    void aWorkflowKeepsTheEventOfItsListener() throws IOException {
        Archives.unpack(archive, ids, data);
        assertThat(DataRecorder.hasStored(data, "\"listener\":")).isTrue();
        start(SOON);

        nodes.run(() -> ann.topics().publish(DataRecorder.guaranteed("delivered", "signed")));

        assertThat(result("heir").result("first").as(String.class)).isEqualTo("parcel");
        assertThat(result("heir").result("second").as(String.class)).isEqualTo("signed");
    }
}
