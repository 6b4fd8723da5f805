package io.mpreg.bench.beans;

import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.faults.transactions.Polling;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;

/** The client of the application, for one subject. */
final class BeanProbe {

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final BeanServers servers;
    private final Subject subject;

    BeanProbe(BeanServers servers, Subject subject) {
        this.servers = servers;
        this.subject = subject;
    }

    Subject subject() {
        return subject;
    }

    /** Starts the subject on both nodes, and waits until they know each other. */
    void start() throws Exception {
        List<NodeSpec> nodes = List.of(servers.receiver(), servers.sender());
        for (NodeSpec node : nodes) {
            Polling.until("beans.war", () -> post(node, "latencies?").statusCode() != 404);
            ask(node, "start?receiver=" + node.equals(servers.receiver()));
        }
        for (NodeSpec node : nodes) {
            Polling.until(
                    subject.label() + " on " + node.node(), () -> ask(node, "ready?")[0] == 1);
        }
    }

    /** Returns the orders a second at full speed. */
    double peak(Part part, int senders, long ms) throws IOException, InterruptedException {
        double[] answer = turn(part, "PEAK", senders, 1, ms);
        return answer[0] / answer[1];
    }

    /** Returns the median time of a call in microseconds, with one caller. */
    double loneCall(long ms) throws IOException, InterruptedException {
        turn(Part.CALL, "TIMED", 1, 1, ms);
        return ask(servers.sender(), "latencies?")[0];
    }

    /** Returns p50, p90, p99 and p99.9 in microseconds at a fixed rate. */
    double[] tail(Part part, int senders, double rate, long ms)
            throws IOException, InterruptedException {
        turn(part, "FIXED", senders, rate, ms);
        return ask(part.isOneWay() ? servers.receiver() : servers.sender(), "latencies?");
    }

    private double[] turn(Part part, String pace, int senders, double rate, long ms)
            throws IOException, InterruptedException {
        return ask(
                servers.sender(),
                "turn?part=%s&pace=%s&senders=%s&rate=%s&ms=%s"
                        .formatted(part, pace, senders, rate, ms));
    }

    private double[] ask(NodeSpec node, String request) throws IOException, InterruptedException {
        HttpResponse<String> response = post(node, request);
        if (response.statusCode() != 200) {
            throw new IOException(
                    "%s failed at %s, see %s: %s"
                            .formatted(subject.label(), request, node.folder(), response.body()));
        }
        return Stream.of(response.body().split(" ")).mapToDouble(Double::parseDouble).toArray();
    }

    private HttpResponse<String> post(NodeSpec node, String request)
            throws IOException, InterruptedException {
        URI uri =
                URI.create(node.http() + "/beans/" + request + "&transport=" + subject.transport());
        return http.send(
                HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.noBody()).build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
