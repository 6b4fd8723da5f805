package io.mpreg.bench.server;

import io.mpreg.bench.server.deploy.DeploymentLog;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Waits until a server answers. */
final class Readiness {

    private static final Duration PROBE = Duration.ofSeconds(5);
    private static final long PAUSE_MS = 100;

    // Open Liberty can hang when the request for a static page upgrades to HTTP/2.
    private final HttpClient http =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(PROBE)
                    .build();

    /**
     * Waits until the node greets its clients and the samples answer, and the awaited archives have
     * started; for a bare server, until it answers HTTP at all.
     *
     * @param started the logs of this server and of those that it may be waiting for
     * @throws IOException if a node or an awaited archive fails to start, the process ends or the
     *     limit passes before
     */
    void await(NodeSpec spec, ProcessHandle process, List<StartLog> started, Duration limit)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        StartLog own =
                started.stream()
                        .filter(log -> log.node().equals(spec.node()))
                        .findFirst()
                        .orElseThrow();
        while (!own.hasStarted() || !ready(spec)) {
            for (StartLog log : started) {
                log.check();
            }
            if (!process.isAlive()) {
                throw new IOException(
                        spec.node() + " ended while it was starting, see " + spec.folder());
            }
            if (System.nanoTime() > end) {
                throw new IOException(
                        spec.node()
                                + " was not ready within "
                                + limit.toSeconds()
                                + " s, see "
                                + spec.folder());
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    private boolean ready(NodeSpec spec) throws InterruptedException {
        if (!spec.has(Application.MPREG)) {
            return status(spec.http() + "/") > 0;
        }
        return greets(spec)
                && (!spec.has(Application.SAMPLE)
                        || status(spec.http() + "/desk/api/summary") == 200)
                && (!spec.has(Application.ORDERS) || status(spec.http() + "/orders/") == 200);
    }

    /** Returns the status of a page, or 0 without an answer. */
    int status(String url) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url)).timeout(PROBE).build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (IOException e) {
            return 0; // not up yet: the caller asks again until its limit
        }
    }

    private boolean greets(NodeSpec spec) {
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        try {
            WebSocket.Builder builder =
                    http.newWebSocketBuilder().subprotocols("mpreg.v1.json").connectTimeout(PROBE);
            if (spec.isSecured()) {
                builder.header("Authorization", TestUsers.authorization());
            }
            WebSocket socket =
                    builder.buildAsync(URI.create(spec.webSocket()), new Greeting(answered)).join();
            socket.sendText("{\"op\":\"hello\",\"id\":\"1\"}", true).join();
            boolean ok =
                    answered.completeOnTimeout(false, PROBE.toMillis(), TimeUnit.MILLISECONDS)
                            .join();
            socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
            return ok;
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException || e.getCause() instanceof ConnectException) {
                return false; // not up yet: the caller asks again until its limit
            }
            throw e;
        }
    }

    /**
     * The output of a server since one start. A server goes on running when its node refuses to
     * start, and only this output says so.
     *
     * @param archives the number of applications that must start, or 0 if they are not watched
     */
    record StartLog(String node, Path file, long offset, long archives) {

        private static final int MAX_BYTES = 16 << 20;

        /** The refusal with its list of problems, which is whole once the next entry begins. */
        private static final Pattern REFUSAL =
                Pattern.compile("(MPREG does not start: .*(\\R  - .*)*)\\R\\S");

        /** Skips the output of earlier starts. */
        static StartLog fromNow(NodeSpec spec, long archives) throws IOException {
            Path file = spec.log();
            return new StartLog(
                    spec.node(), file, Files.exists(file) ? Files.size(file) : 0, archives);
        }

        /** Fails with the words of the node or the server if something has not started. */
        void check() throws IOException {
            String output = read();
            Matcher refusal = REFUSAL.matcher(output);
            if (refusal.find()) {
                throw new IOException(node + ": " + refusal.group(1) + "\nsee " + file);
            }
            Optional<String> failure =
                    archives == 0 ? Optional.empty() : new DeploymentLog(output).failure();
            if (failure.isPresent()) {
                throw new IOException(
                        node
                                + ": an application has not started:\n"
                                + failure.get()
                                + "\nsee "
                                + file);
            }
        }

        boolean hasStarted() throws IOException {
            if (archives == 0) {
                return true;
            }
            DeploymentLog log = new DeploymentLog(read());
            return log.hasStarted(archives) && log.failure().isEmpty();
        }

        String read() throws IOException {
            try (InputStream in = Files.newInputStream(file)) {
                in.skipNBytes(offset);
                return new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
            }
        }
    }

    /** Takes the answer to a greeting. */
    private static final class Greeting implements WebSocket.Listener {

        private final CompletableFuture<Boolean> answered;

        Greeting(CompletableFuture<Boolean> answered) {
            this.answered = answered;
        }

        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket socket, CharSequence data, boolean last) {
            answered.complete(data.toString().contains("\"ok\""));
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            answered.complete(false);
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            answered.complete(false);
        }
    }
}
