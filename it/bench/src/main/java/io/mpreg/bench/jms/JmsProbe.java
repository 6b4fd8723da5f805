package io.mpreg.bench.jms;

import io.mpreg.bench.server.NodeSpec;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.stream.Stream;

/** The client of one provider's copy of the application. */
final class JmsProbe {

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final JmsProvider provider;
    private final NodeSpec server;

    JmsProbe(JmsProvider provider, NodeSpec server) {
        this.provider = provider;
        this.server = server;
    }

    JmsProvider provider() {
        return provider;
    }

    boolean isDeployed() throws IOException, InterruptedException {
        return post("fill?queue=%s&messages=0".formatted(SelectorPart.DEEP)).statusCode() != 404;
    }

    /** Has a servlet measure, and returns its numbers. */
    double[] ask(String request) throws IOException, InterruptedException {
        HttpResponse<String> response = post(request);
        if (response.statusCode() != 200) {
            throw new IOException(
                    "%s failed at %s, see %s: %s"
                            .formatted(
                                    provider.label(), request, server.folder(), response.body()));
        }
        return Stream.of(response.body().split(" ")).mapToDouble(Double::parseDouble).toArray();
    }

    private HttpResponse<String> post(String request) throws IOException, InterruptedException {
        URI uri = URI.create(server.http() + "/" + provider.application() + "/" + request);
        return http.send(
                HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.noBody()).build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
