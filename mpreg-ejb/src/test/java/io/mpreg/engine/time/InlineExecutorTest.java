package io.mpreg.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class InlineExecutorTest {

    private final VirtualTime time = new VirtualTime();
    private final Executor inline =
            new Platform(time, time, Runnable::run, Thread::new).inlineExecutor();
    private final List<String> ran = new ArrayList<>();

    @Test
    void aTaskOfATaskRunsAfterIt() {
        inline.execute(
                () -> {
                    inline.execute(() -> ran.add("second"));
                    inline.execute(() -> ran.add("third"));
                    ran.add("first");
                });
        assertThat(ran).containsExactly("first", "second", "third");
    }

    @Test
    void aLongChainNeedsNoDeepStack() {
        chain(100_000);
        assertThat(ran).containsExactly("end");
    }

    private void chain(int left) {
        inline.execute(left == 0 ? () -> ran.add("end") : () -> chain(left - 1));
    }

    @Test
    void aTaskThatThrowsLeavesTheNextCallerAlone() {

        inline.execute(
                () -> {
                    throw new IllegalStateException("no");
                });
        inline.execute(() -> ran.add("next"));
        assertThat(ran).containsExactly("next");
    }
}
