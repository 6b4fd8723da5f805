package io.mpreg.ejb.storage;

import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.eclipse.microprofile.faulttolerance.Bulkhead;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Timeout;

/**
 * The test write of the readiness check. The bulkhead lets a hanging disk block only one thread,
 * and the circuit breaker pauses the tests after failures.
 */
@ApplicationScoped
public class StorageProbe {

    private static final String FILE = "probe";
    private static final byte CONTENT = '.';

    /**
     * Writes one byte to a probe file in the folder and forces it to disk.
     *
     * @return a stage that fails on an I/O error, a timeout or an open circuit breaker
     */
    @Asynchronous
    @Timeout(2_000)
    @Bulkhead(value = 1, waitingTaskQueue = 8)
    @CircuitBreaker(requestVolumeThreshold = 4, failureRatio = 0.5, delay = 5_000)
    public CompletionStage<Boolean> write(Path folder) throws IOException {
        try (FileChannel file =
                FileChannel.open(
                        folder.resolve(FILE),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {CONTENT}), 0);
            file.force(false);
        }
        return CompletableFuture.completedFuture(true);
    }
}
