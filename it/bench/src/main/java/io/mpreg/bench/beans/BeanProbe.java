package io.mpreg.bench.beans;

import io.mpreg.bench.WebArchive;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.report.Latencies;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.faults.transactions.Polling;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The client of an application that takes turns of load, for one of its transports. */
public final class BeanProbe {

    /** The file name of such an application. */
    public static final String WAR = "beans.war";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String transport;
    private final NodeSpec sender;
    private final NodeSpec receiver;

    /**
     * Creates the client.
     *
     * @param transport the name of its class
     * @param receiver may be the sender
     */
    public BeanProbe(String transport, NodeSpec sender, NodeSpec receiver) {
        this.transport = transport;
        this.sender = sender;
        this.receiver = receiver;
    }

    /** Returns an application without transports. */
    public static WebArchive archive(Path root) throws IOException {
        // The peers use sun.misc.Unsafe and the JVM's own management beans.
        String structure = "jboss-deployment-structure.xml";
        String modules = "<module name=\"jdk.unsupported\"/><module name=\"jdk.management\"/>";
        return new WebArchive()
                .typesOf(root, Part.class.getPackageName())
                .type(Latencies.class.getName())
                .text(
                        structure,
                        Files.readString(
                                        root.resolve(
                                                "it/sample/src/main/webapp/WEB-INF/" + structure))
                                .replace("</dependencies>", modules + "</dependencies>"));
    }

    /** Starts the transport on its nodes, and waits until they know each other. */
    public void start() throws Exception {
        List<NodeSpec> nodes = Stream.of(receiver, sender).distinct().toList();
        for (NodeSpec node : nodes) {
            Polling.until(WAR, () -> post(node, "latencies?").statusCode() != 404);
            ask(node, "start?receiver=" + node.equals(receiver));
        }
        for (NodeSpec node : nodes) {
            Polling.until(transport + " on " + node.node(), () -> ask(node, "ready?")[0] == 1);
        }
    }

    /** Returns the orders a second at full speed. */
    public double peak(Part part, int senders, long ms) throws IOException, InterruptedException {
        double[] answer = turn(part, "PEAK", senders, 1, ms);
        return answer[0] / answer[1];
    }

    /** Returns the median time of a call in microseconds, with one caller. */
    double loneCall(long ms) throws IOException, InterruptedException {
        turn(Part.CALL, "TIMED", 1, 1, ms);
        return ask(sender, "latencies?")[0];
    }

    /** Returns p50, p90, p99 and p99.9 in microseconds at a fixed rate. */
    public double[] tail(Part part, int senders, double rate, long ms)
            throws IOException, InterruptedException {
        turn(part, "FIXED", senders, rate, ms);
        return ask(part.isOneWay() ? receiver : sender, "latencies?");
    }

    private double[] turn(Part part, String pace, int senders, double rate, long ms)
            throws IOException, InterruptedException {
        return ask(
                sender,
                "turn?part=%s&pace=%s&senders=%s&rate=%s&ms=%s"
                        .formatted(part, pace, senders, rate, ms));
    }

    private double[] ask(NodeSpec node, String request) throws IOException, InterruptedException {
        HttpResponse<String> response = post(node, request);
        if (response.statusCode() != 200) {
            throw new IOException(
                    "%s failed at %s, see %s: %s"
                            .formatted(transport, request, node.folder(), response.body()));
        }
        return Stream.of(response.body().split(" ")).mapToDouble(Double::parseDouble).toArray();
    }

    private HttpResponse<String> post(NodeSpec node, String request)
            throws IOException, InterruptedException {
        URI uri = URI.create(node.http() + "/beans/" + request + "&transport=" + transport);
        return http.send(
                HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.noBody()).build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
