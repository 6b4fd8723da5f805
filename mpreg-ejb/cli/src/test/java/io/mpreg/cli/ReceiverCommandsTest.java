package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The declaration of receivers. */
class ReceiverCommandsTest extends ScriptedNode {

    @ParameterizedTest
    @CsvSource({
        "declare, {'declared':true}, declarations, 0",
        "undeclare, {'removed':true}, declarations/remove, 0",
        "undeclare, {'removed':false}, declarations/remove, 1"
    })
    void eachVerbIsOneRequest(String verb, String reply, String path, int exit) {
        replies.add(reply);

        Result result = run("receiver", verb, "q", "--group=g");

        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
        assertThat(requests)
                .singleElement()
                .asString()
                .contains("POST /mpreg/api/v1/" + path + " ", "\"group\":\"g\"", "\"queue\":\"q\"");
    }
}
