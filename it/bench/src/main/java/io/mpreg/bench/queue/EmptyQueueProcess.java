package io.mpreg.bench.queue;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.bench.server.Diagnostics;
import io.mpreg.faults.local.EngineNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * An empty queue in a JVM of its own, so that it can take turns with a deep queue and shares none
 * of that queue's garbage collection.
 */
public final class EmptyQueueProcess implements AutoCloseable {

    private static final String RATE = "RATE ";
    private static final int STOP_S = 10;

    private final Process process;
    private final BufferedReader rates;

    /** Starts the process, with the heap limit of this one. */
    EmptyQueueProcess(Path folder, int bytes, int messages) throws IOException {
        process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx" + Runtime.getRuntime().maxMemory(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                EmptyQueueProcess.class.getName(),
                                folder.toString(),
                                Integer.toString(bytes),
                                Integer.toString(messages))
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        rates = process.inputReader(StandardCharsets.UTF_8);
    }

    /**
     * Runs a round for each byte of standard input and prints its rate. The arguments are those of
     * the constructor.
     */
    public static void main(String[] args) throws Exception {
        try (EngineNode node = new EngineNode(Path.of(args[0]))) {
            QueueClient queues = node.queues("bench");
            queues.create(QueueSpec.named(DepthWorkload.QUEUE));
            while (System.in.read() >= 0) {
                System.out.println(
                        RATE
                                + DepthWorkload.throughput(
                                        queues,
                                        Integer.parseInt(args[1]),
                                        Integer.parseInt(args[2])));
            }
        }
    }

    /** Runs one round and returns its messages a second. */
    double throughput() throws IOException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
        for (String line = rates.readLine(); line != null; line = rates.readLine()) {
            if (line.startsWith(RATE)) {
                return Double.parseDouble(line.substring(RATE.length()));
            }
        }
        throw new IOException("the process of the empty queue has ended; see its output above");
    }

    long processorNanos() {
        return new Diagnostics(process.pid()).processorNanos();
    }

    @Override
    public void close() throws IOException {
        try {
            process.getOutputStream().close();
            process.onExit().completeOnTimeout(process, STOP_S, TimeUnit.SECONDS).join();
        } finally {
            process.destroyForcibly();
        }
    }
}
