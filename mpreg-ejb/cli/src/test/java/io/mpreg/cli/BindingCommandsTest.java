package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BindingCommandsTest extends ScriptedNode {

    @Test
    void aQueueIsBoundWithItsSelectorAndUnbound() {
        replies.addAll(List.of("{'bound':['a.#','b']}", "{'removed':1}"));

        run("queue", "bind", "q", "a.#", "b", "--selector", "n > 1", "--all");
        assertThat(run("queue", "unbind", "q", "b").out()).contains("Removed 1 binding.");

        assertThat(requests.get(0))
                .contains(
                        "/queues/q/bind",
                        "{\"patterns\":[\"a.#\",\"b\"],\"selector\":\"n > 1\",\"all\":true}");
        assertThat(requests.get(1)).contains("/queues/q/unbind", "{\"patterns\":[\"b\"]}");
    }

    @Test
    void anUnsetVariableNeitherWidensABindingNorRemovesAll() {
        assertThat(run("queue", "bind", "q", "a", "--selector", "").exit()).isEqualTo(2);
        assertThat(run("queue", "unbind", "q").exit()).isEqualTo(2);
        assertThat(requests).isEmpty();
    }
}
