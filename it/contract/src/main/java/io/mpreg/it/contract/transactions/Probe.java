package io.mpreg.it.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.it.contract.Node;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** The HTTP client of a deployed {@link io.mpreg.it.probe.transactions.ScriptServlet}. */
record Probe(String application) {

    /**
     * The result of a script.
     *
     * @param completed the steps that completed
     * @param failure the chain of exceptions, or empty
     */
    record Outcome(String completed, String failure) {
        void assertSucceeded() {
            assertThat(failure).isEmpty();
        }
    }

    /** Runs steps in a transaction that is demarcated {@code by} annotation, ejb or user. */
    Outcome run(String by, String id, String steps) {
        String[] lines =
                get("run?by=" + by + "&id=" + id + "&steps=" + steps.replace(' ', '+'))
                        .split("\n", 2);
        return new Outcome(lines[0], lines[1]);
    }

    /** Runs steps, and an action during their pause. */
    Outcome run(String by, String id, String steps, Runnable action) {
        CompletableFuture<Outcome> outcome =
                CompletableFuture.supplyAsync(() -> run(by, id, steps));
        try {
            duringPause(action);
        } catch (IllegalStateException e) {
            throw new AssertionError("the script ended with " + outcome.join(), e);
        }
        return outcome.join();
    }

    /** Waits until a script pauses, runs an action, and lets the script go on. */
    void duringPause(Runnable action) {
        get("meet");
        try {
            action.run();
        } finally {
            get("meet");
        }
    }

    String get(String path) {
        try {
            return Node.get("/" + application + "/" + path);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
