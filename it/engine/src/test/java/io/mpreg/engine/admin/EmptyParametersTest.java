package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The empty query parameters that a script sends for its unset variables. */
class EmptyParametersTest extends RestFixture {
    private static final String NO_QUEUES = " {'file':'{\\'queues\\':{}}'}";

    @BeforeEach
    void createQueue() {
        start("a");
        send("PUT /queues/q {}");
    }

    @Test
    void aHarmlessOneCountsAsAbsent() {
        send(200, "POST /definitions/diff?sections=&prune=" + NO_QUEUES);
        send(200, "POST /definitions/import?prune=" + NO_QUEUES);
        send(200, "DELETE /sessions?user=ann&reason=");
        send(200, "GET /backup?queue=");

        assertThat(send("POST /restores?size= @").toString()).contains("queue=q");
        get("/queues/q");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sections", "dryRun", "plan"})
    void oneThatWouldWidenAChangeIsRefused(String name) {
        assertThat(
                        send(400, "POST /definitions/import?prune&" + name + "=" + NO_QUEUES)
                                .text("detail"))
                .isEqualTo(name + ": it is empty");
        get("/queues/q");
    }
}
