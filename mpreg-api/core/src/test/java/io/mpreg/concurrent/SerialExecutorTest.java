package io.mpreg.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.concurrent.SerialExecutor.Handler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SerialExecutorTest {

    private static final int MANY = 100_000;

    private final Deque<Runnable> handedOver = new ArrayDeque<>();
    private final List<Integer> done = new ArrayList<>();
    private final List<Integer> refused = new ArrayList<>();
    private int pauses;

    /** A task that notes its number. */
    private final class Task implements Runnable {
        private final int number;

        Task(int number) {
            this.number = number;
        }

        @Override
        public void run() {
            done.add(number);
        }
    }

    private final Handler<Task> noting =
            new Handler<>() {
                @Override
                public void refused(Task task, Throwable why) {
                    refused.add(task.number);
                }

                @Override
                public void paused() {
                    pauses++;
                }
            };

    private SerialExecutor<Task> serial(Executor executor) {
        return new SerialExecutor<>(executor, 10, Integer.MAX_VALUE, noting);
    }

    @Test
    void tasksRunInOrderAndTheThreadIsGivenBackAfterEachTurn() {
        SerialExecutor<Task> serial = serial(handedOver::add);
        IntStream.range(0, 25).forEach(i -> serial.offer(new Task(i)));
        assertThat(handedOver).as("one thread at most").hasSize(1);
        handedOver.remove().run();
        assertThat(done).hasSize(10);
        handedOver.remove().run();
        handedOver.remove().run();
        assertThat(handedOver).isEmpty();
        assertThat(serial.isIdle()).isTrue();
        assertThat(done).isEqualTo(IntStream.range(0, 25).boxed().toList());
        assertThat(pauses).as("one at the end of each turn").isEqualTo(3);
    }

    @Test
    void anExecutorThatRunsTasksOnTheCallingThreadNeedsNoDeepStack() {
        SerialExecutor<Runnable> serial =
                new SerialExecutor<>(Runnable::run, 1, Integer.MAX_VALUE, new Handler<>() {});
        serial.offer(() -> IntStream.range(0, MANY).forEach(i -> serial.offer(new Task(i))));
        assertThat(done).hasSize(MANY);
        assertThat(serial.isIdle()).isTrue();
    }

    @Test
    void aTaskRunsOnTheCallingThreadIfNothingElseRuns() {
        SerialExecutor<Runnable> serial =
                new SerialExecutor<>(handedOver::add, 10, 100, new Handler<>() {});
        serial.offerHere(
                () -> {
                    serial.offerHere(new Task(2));
                    done.add(1);
                });
        assertThat(done).containsExactly(1, 2);
        serial.offer(new Task(3));
        serial.offerHere(new Task(4));
        assertThat(done).hasSize(2);
        handedOver.remove().run();
        assertThat(done).containsExactly(1, 2, 3, 4);
    }

    @Test
    void nothingStaysBehindWhenTheExecutorRefuses() {
        Executor stopped =
                task -> {
                    throw new RejectedExecutionException("stopped");
                };
        SerialExecutor<Task> serial = serial(stopped);
        IntStream.range(0, 3).forEach(i -> serial.offer(new Task(i)));
        assertThat(refused).containsExactly(0, 1, 2);

        refused.clear();
        Deque<Runnable> once = new ArrayDeque<>();
        SerialExecutor<Task> stopsLater =
                serial(
                        task -> {
                            if (!done.isEmpty()) {
                                throw new IllegalStateException("servers refuse like this, too");
                            }
                            once.add(task);
                        });
        IntStream.range(0, 25).forEach(i -> stopsLater.offer(new Task(i)));
        once.remove().run();
        assertThat(done).isEqualTo(IntStream.range(0, 10).boxed().toList());
        assertThat(refused).isEqualTo(IntStream.range(10, 25).boxed().toList());
        assertThat(stopsLater.isIdle()).isTrue();
    }

    @Test
    void aTaskThatFailsDoesNotKeepTheNextOneFromRunning() {
        SerialExecutor<Runnable> serial =
                new SerialExecutor<>(Runnable::run, 10, 100, new Handler<>() {});
        serial.offer(
                () -> {
                    throw new AssertionError("on purpose");
                });
        serial.offer(new Task(1));
        assertThat(done).containsExactly(1);
    }

    @Test
    void itRefusesTasksWhenFullOrClosed() {
        SerialExecutor<Task> serial = new SerialExecutor<>(handedOver::add, 10, 2, noting);
        assertThat(serial.offer(new Task(1))).isTrue();
        assertThat(serial.offer(new Task(2))).isTrue();
        assertThat(serial.offer(new Task(3))).isFalse();
        serial.close();
        handedOver.remove().run();
        assertThat(serial.offer(new Task(4))).isFalse();
        assertThat(done).isEmpty();
        assertThat(serial.isIdle()).isTrue();
    }
}
