package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.spi.Backoff;
import io.mpreg.client.cache.SharedLoads;
import io.mpreg.client.connection.Callback;
import io.mpreg.client.connection.RegistrationIds;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.concurrent.SerialExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ClientPartsTest {

    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final List<Integer> done = new ArrayList<>();

    @Test
    void callbacksKeepTheirOrderAndCapacity() {
        SerialExecutor<Callback> callbacks = Callback.serialExecutor(tasks::add, 100);
        for (int i = 0; i < 100; i++) {
            int number = i;
            assertThat(callbacks.offer(() -> done.add(number))).isTrue();
        }
        assertThat(callbacks.offer(() -> done.add(-1))).isFalse();
        assertThat(tasks).hasSize(1);
        tasks.remove().run();
        assertThat(done).as("one turn leaves the thread to others").hasSizeLessThan(100);
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        assertThat(done).isEqualTo(IntStream.range(0, 100).boxed().toList());
    }

    @Test
    void noCallbackRunsAfterClose() {
        SerialExecutor<Callback> callbacks = Callback.serialExecutor(tasks::add, 10);
        callbacks.offer(() -> done.add(1));
        callbacks.close();
        tasks.remove().run();
        assertThat(callbacks.offer(() -> done.add(2))).isFalse();
        assertThat(done).isEmpty();
    }

    @Test
    void callbacksWithoutAThreadAreRefused() {
        SerialExecutor<Callback> callbacks =
                Callback.serialExecutor(
                        task -> {
                            throw new RejectedExecutionException();
                        },
                        10);
        callbacks.offer(recording(1));
        callbacks.offer(recording(2));
        assertThat(done).containsExactly(-1, -2);
    }

    @Test
    void callbacksKeepTheirThreadIfNoOtherIsFree() {
        SerialExecutor<Callback> callbacks =
                Callback.serialExecutor(
                        task -> {
                            if (!done.isEmpty()) {
                                throw new RejectedExecutionException();
                            }
                            tasks.add(task);
                        },
                        200);
        IntStream.range(0, 200).forEach(i -> callbacks.offer(recording(i)));
        tasks.remove().run();
        assertThat(done).isEqualTo(IntStream.range(0, 200).boxed().toList());
    }

    /* Records its number when it runs, and the negative number when it is refused. */
    private Callback recording(int number) {
        return new Callback() {
            @Override
            public void run() {
                done.add(number);
            }

            @Override
            public void refused() {
                done.add(-number);
            }
        };
    }

    @Test
    void waitsDoubleUpToTheLongest() {
        Backoff backoff = new Backoff(100, 1_000);
        assertThat(LongStream.of(0, 1, 3, 4, 57, 64, Long.MAX_VALUE).map(backoff::millis))
                .containsExactly(100L, 200L, 800L, 1_000L, 1_000L, 1_000L, 1_000L);
        assertThat(LongStream.of(0, 100, 800).map(backoff::after))
                .containsExactly(100L, 200L, 1_000L);
    }

    @Test
    void idsAreTheCallersOrNew() {
        RegistrationIds ids = new RegistrationIds();
        assertThat(ids.of(Optional.of("mine"), "c")).isEqualTo("mine");
        assertThat(ids.of(Optional.empty(), "c")).isNotEqualTo(ids.of(Optional.empty(), "c"));
    }

    @Test
    void aLoadMayNestAndAFailedLoadIsForgotten() {
        SharedLoads loads = new SharedLoads();
        Payload outer =
                loads.join(
                        "r",
                        "k",
                        "",
                        Optional::empty,
                        () -> loads.join("r", "k", "", Optional::empty, () -> Payload.json("1")));
        assertThat(outer.text()).as("a loader may ask for its own key").isEqualTo("1");
        assertThatThrownBy(
                        () ->
                                loads.join(
                                        "r",
                                        "k",
                                        "",
                                        Optional::empty,
                                        () -> {
                                            throw new java.io.IOException("on purpose");
                                        }))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.EXECUTION_FAILED))
                .hasCauseInstanceOf(java.io.IOException.class);
        assertThat(loads.join("r", "k", "", Optional::empty, () -> Payload.json("2")).text())
                .isEqualTo("2");
    }

    @Test
    void failuresAreUnwrapped() {
        MpregException known = MpregException.of(ErrorCode.CONFLICT, "x");
        assertThat(ClientFailures.unwrapped(new CompletionException(new ExecutionException(known))))
                .isSameAs(known);
        assertThat(ClientFailures.unwrapped(new IllegalStateException("x")).code())
                .isEqualTo(ErrorCode.INTERNAL);
    }

    @Test
    void optionsAreCheckedAndKeepSecretsToThemselves() {
        RemoteOptions options =
                RemoteOptions.to("ws://a/mpreg/ws", " wss://b/mpreg/ws ")
                        .application("app")
                        .basic("user", "secret");
        assertThat(options.urls()).hasSize(2);
        assertThat(options.credentials().orElseThrow().header())
                .isEqualTo("Basic dXNlcjpzZWNyZXQ=");
        assertThat(options.bearer("t").credentials().orElseThrow().header()).isEqualTo("Bearer t");
        assertThat(options.toString()).contains("app").doesNotContain("Basic", "secret");
        assertThatThrownBy(() -> RemoteOptions.to("http://a"))
                .isInstanceOf(MpregRequestException.class)
                .hasMessageContaining("must begin with ws:// or wss://");
        assertThatThrownBy(() -> RemoteOptions.to("ws://a b"))
                .hasMessageContaining("'ws://a b' is not a URL");
        assertThatThrownBy(RemoteOptions::to).hasMessageContaining("at least one");
    }
}
