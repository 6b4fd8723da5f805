package io.mpreg.engine.consensus.microraft;

import io.microraft.RaftNodeStatus;
import io.microraft.exception.RaftNodeFatalException;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.task.RaftNodeStatusAwareTask;
import java.lang.System.Logger;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * The running of MicroRaft's own tasks. Their {@code run} method logs an {@link Error} and returns,
 * with the replica's state half changed. So this class calls their body itself, and handles the
 * other failures as {@code run} does.
 */
final class LibraryTasks {

    private static final Logger LOG = System.getLogger(LibraryTasks.class.getName());
    private static final MethodHandle BODY = body();

    private LibraryTasks() {}

    private static MethodHandle body() {
        try {
            return MethodHandles.privateLookupIn(
                            RaftNodeStatusAwareTask.class, MethodHandles.lookup())
                    .findVirtual(
                            RaftNodeStatusAwareTask.class,
                            "doRun",
                            MethodType.methodType(void.class));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of MicroRaft has other tasks", e);
        }
    }

    /** Runs a task of a node, and throws its {@link Error}. */
    static void run(RaftNodeImpl node, Runnable task) {
        if (!(task instanceof RaftNodeStatusAwareTask guarded)
                || node.getStatus() == RaftNodeStatus.INITIAL
                || RaftNodeStatus.isTerminal(node.getStatus())) {
            task.run();
            return;
        }
        try {
            BODY.invokeExact(guarded);
        } catch (RaftNodeFatalException e) {
            node.failNode(e);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            LOG.log(Logger.Level.ERROR, task.getClass().getSimpleName() + " has failed", e);
        }
    }
}
