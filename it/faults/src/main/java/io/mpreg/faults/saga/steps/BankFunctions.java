package io.mpreg.faults.saga.steps;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcContext;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * A bank whose calls are slow, ignore interrupts, and fail before or after their effect. A booking
 * is a file.
 */
@ApplicationScoped
public class BankFunctions {
    public static final String CHARGE = "bank.charge";
    public static final String REFUND = "bank.refund";
    public static final int TIMEOUT_MS = 500;

    /**
     * The suffix of the file that voids a booking for good, as the manual advises against lost
     * providers.
     */
    public static final String VOID = ".void";

    private final Path rows = Path.of(StepsVersion.resource("folder.txt"), "bank");

    private interface Effect {
        void run() throws IOException;
    }

    /** Books a row, whose name also tells the submission. */
    @MpregFunction(value = CHARGE, idempotent = true, concurrency = 8)
    public String charge(RpcContext call) throws IOException {
        Path row =
                Files.createDirectories(rows.resolve(call.requestId()))
                        .resolve(call.command() + "-" + call.correlationId());
        if (!Files.exists(row) && Math.floorMod(call.idempotencyKey().hashCode() * 31, 7) == 0) {
            throw new MpregRefusalException("NO_FUNDS", "no funds");
        }
        attempt(() -> Files.writeString(row, ""));
        return row.getFileName().toString();
    }

    /** Deletes a row. */
    @MpregFunction(value = REFUND, idempotent = true, concurrency = 8)
    public void refund(String row, boolean forGood, RpcContext call) throws IOException {
        Path own = rows.resolve(call.requestId());
        attempt(
                () -> {
                    if (forGood) {
                        Files.writeString(own.resolve(row + VOID), "");
                    }
                    Files.deleteIfExists(own.resolve(row));
                });
    }

    private static void attempt(Effect effect) throws IOException {
        int fate = ThreadLocalRandom.current().nextInt(12);
        int slow = TIMEOUT_MS + ThreadLocalRandom.current().nextInt(3_000);
        if (fate == 0) {
            throw new ConnectException("refused");
        }
        block(fate == 1 ? slow : 20);
        effect.run();
        block(fate == 2 ? slow : 0);
        if (fate == 3) {
            throw new SocketTimeoutException("read timed out");
        }
    }

    private static void block(int millis) {
        new CompletableFuture<Boolean>()
                .completeOnTimeout(true, millis, TimeUnit.MILLISECONDS)
                .join();
    }
}
