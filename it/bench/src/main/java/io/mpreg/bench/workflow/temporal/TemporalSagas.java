package io.mpreg.bench.workflow.temporal;

import io.mpreg.bench.workflow.SagaPeer;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerOptions;
import io.temporal.workflow.Saga;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A client of Temporal and its worker, in this process. The steps are activities. */
public final class TemporalSagas implements SagaPeer {

    private static final String QUEUE = "bench";
    private static final int POLLERS = 8;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Without eager starts every saga would pass the task queue once more. */
    private static final WorkflowOptions OPTIONS =
            WorkflowOptions.newBuilder()
                    .setTaskQueue(QUEUE)
                    .setDisableEagerExecution(false)
                    .build();

    private final WorkflowServiceStubs service;
    private final WorkflowClient client;
    private final WorkerFactory workers;

    /** The client starts a workflow only by a call that blocks. */
    private final ExecutorService callers = Executors.newCachedThreadPool();

    /** The steps and their compensations. */
    @ActivityInterface
    public interface Steps {
        int step(int value);

        void undo(int value);
    }

    /** The saga. */
    @WorkflowInterface
    public interface Order {
        @WorkflowMethod
        int place(int value);
    }

    /** The steps, which return their arguments. */
    public static final class Echo implements Steps {
        @Override
        public int step(int value) {
            return value;
        }

        @Override
        public void undo(int value) {}
    }

    /** Three steps in a row, each of which registers its compensation. */
    public static final class ThreeSteps implements Order {
        private final Steps steps =
                Workflow.newActivityStub(
                        Steps.class,
                        ActivityOptions.newBuilder().setStartToCloseTimeout(PATIENCE).build());

        @Override
        public int place(int value) {
            Saga saga = new Saga(new Saga.Options.Builder().build());
            int latest = value;
            try {
                for (int i = 0; i < 3; i++) {
                    latest = steps.step(latest);
                    saga.addCompensation(steps::undo, latest);
                }
                return latest;
            } catch (RuntimeException e) {
                saga.compensate();
                throw e;
            }
        }
    }

    /** Connects to a server, and starts the worker. */
    public TemporalSagas(String address) {
        service =
                WorkflowServiceStubs.newConnectedServiceStubs(
                        WorkflowServiceStubsOptions.newBuilder().setTarget(address).build(),
                        PATIENCE);
        client = WorkflowClient.newInstance(service);
        workers = WorkerFactory.newInstance(client);
        Worker worker =
                workers.newWorker(
                        QUEUE,
                        WorkerOptions.newBuilder()
                                .setMaxConcurrentWorkflowTaskPollers(POLLERS)
                                .setMaxConcurrentActivityTaskPollers(POLLERS)
                                .build());
        worker.registerWorkflowImplementationTypes(ThreeSteps.class);
        worker.registerActivitiesImplementations(new Echo());
        workers.start();
    }

    @Override
    public CompletionStage<?> call() {
        return CompletableFuture.supplyAsync(
                () -> client.newWorkflowStub(Order.class, OPTIONS).place(1), callers);
    }

    @Override
    public void close() {
        callers.shutdownNow();
        workers.shutdownNow();
        service.shutdownNow();
    }
}
