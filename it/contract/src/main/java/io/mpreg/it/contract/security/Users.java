package io.mpreg.it.contract.security;

import io.mpreg.client.Credentials;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.it.contract.Node;
import io.mpreg.it.contract.Protocol;
import io.mpreg.it.contract.TestKeys;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Credentials and requests of the test users. The registry has ann (administrator), bob (no role)
 * and cleo (clerk); others come with tokens.
 */
public final class Users {
    private Users() {}

    public static String basic(String user) {
        return Credentials.basic(user, () -> user + "-secret").header();
    }

    public static String bearer(String user, int seconds, String... roles) {
        try {
            return "Bearer "
                    + TestKeys.tokenOf(
                            user,
                            List.of(roles),
                            OptionalLong.of(Instant.now().getEpochSecond() + seconds));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    static RemoteMpregClient client(Credentials credentials) {
        return MpregClients.connect(RemoteOptions.to(Node.webSocket()).credentials(credentials));
    }

    public static Protocol session(String authorization) {
        return Protocol.connect("mpreg.v1.json", "", Map.of("Authorization", authorization));
    }

    /** Sends a request without a body; the headers are names and values in turn. */
    static HttpResponse<String> send(HttpClient http, String method, String url, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(url))
                        .timeout(Duration.ofSeconds(60))
                        .method(method, HttpRequest.BodyPublishers.noBody());
        return http.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
