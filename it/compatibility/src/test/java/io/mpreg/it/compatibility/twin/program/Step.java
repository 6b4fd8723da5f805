package io.mpreg.it.compatibility.twin.program;

import io.mpreg.api.MpregException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** One act of a program, whose result or error is observed. */
public record Step(int round, String node, Transaction transaction, String text, Action action) {

    /** The code of a step. Its result must be free of ids and of the names of nodes. */
    @FunctionalInterface
    public interface Action {
        Object run(Server server) throws Exception;
    }

    /** The transaction around a step. */
    public enum Transaction {
        NONE,
        COMMITTED,
        ROLLED_BACK
    }

    String run(Stage stage, String name) {
        Server server = new Server(stage, node);
        Callable<String> work = () -> String.valueOf(action.run(server));
        try {
            return transaction == Transaction.NONE
                    ? work.call()
                    : server.bean(Desk.class)
                            .transact(name, transaction == Transaction.COMMITTED, work);
        } catch (Desk.Rollback rollback) {
            return rollback.getMessage();
        } catch (Exception e) {
            return describe(e);
        }
    }

    /** Returns what a program can catch: the type and the first code. The wording may change. */
    public static String describe(Throwable failure) {
        return failure.getClass().getSimpleName()
                + Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .filter(MpregException.class::isInstance)
                        .findFirst()
                        .map(cause -> " " + ((MpregException) cause).code().id())
                        .orElse("");
    }

    @Override
    public String toString() {
        return "on "
                + node
                + (transaction == Transaction.NONE ? "" : " " + transaction)
                + ": "
                + text;
    }
}
