package io.mpreg.faults.saga.steps;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.history.SagaEntry;
import io.mpreg.history.SagaEntry.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The functions that behave as their arguments say, and record each run. */
@ApplicationScoped
public class StepFunctions {

    public static final String PLAIN = "saga.step";

    /** A provider does not remember the values of this one, so every repetition is seen. */
    public static final String IDEMPOTENT = "saga.idempotent-step";

    /** The number of failures of a call that throws what no rule tries again. */
    public static final int BROKEN = -1;

    private final SagaLog log = new SagaLog(Path.of(StepsVersion.resource("folder.txt")));

    /**
     * Runs a step or a compensation.
     *
     * @param call its name in the history
     * @param millis its running time
     * @param failures the number of its first runs that fail, or {@link #BROKEN}
     * @param inputs the values of earlier steps by their names
     */
    @MpregFunction(PLAIN)
    public String run(
            String call, int millis, int failures, Map<String, String> inputs, RpcContext context)
            throws IOException, InterruptedException {
        String saga = context.requestId();
        log.append(new SagaEntry(Kind.STARTED, saga, call, context.idempotencyKey()));
        inputs.forEach((step, value) -> log.append(new SagaEntry(Kind.PASSED, saga, step, value)));
        TimeUnit.MILLISECONDS.sleep(millis);
        // After a crash only a refusal settles a step that keeps failing.
        if (failures == BROKEN
                || (failures == Integer.MAX_VALUE
                        && !log.isAmongFirst(saga + "." + call + ".asked", 4))) {
            log.append(new SagaEntry(Kind.FAILED, saga, call, ""));
            throw new MpregRefusalException("BROKEN", call + " fails for good, as scripted");
        }
        if (log.isAmongFirst(saga + "." + call, failures)) {
            log.append(new SagaEntry(Kind.FAILED, saga, call, ""));
            throw new IOException(call + " fails this time, as scripted");
        }
        String value =
                "pid"
                        + ProcessHandle.current().pid()
                        + "-"
                        + ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
        log.append(new SagaEntry(Kind.DONE, saga, call, value));
        return value;
    }

    /** Does the same as {@link #run}. */
    @MpregFunction(value = IDEMPOTENT, idempotent = true)
    public String runIdempotent(
            String call, int millis, int failures, Map<String, String> inputs, RpcContext context)
            throws IOException, InterruptedException {
        return run(call, millis, failures, inputs, context);
    }
}
