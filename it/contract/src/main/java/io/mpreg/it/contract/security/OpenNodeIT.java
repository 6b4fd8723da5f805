package io.mpreg.it.contract.security;

import static org.awaitility.Awaitility.await;

import io.mpreg.it.contract.Protocol;
import io.mpreg.it.contract.RunsOn;
import io.mpreg.it.contract.SharedNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An open node says so, and serves clients whatever token they bring. */
@ExtendWith(ArquillianExtension.class)
@RunsOn(SharedNode.PLAIN)
public class OpenNodeIT {
    @Test
    void saysThatItIsOpenAndWhereItListens() {
        await().atMost(Duration.ofSeconds(30))
                .until(
                        () -> {
                            String log =
                                    Files.readString(Path.of(System.getProperty("mpreg.test.log")));
                            String own =
                                    log.substring(Math.max(0, log.lastIndexOf(" runs MPREG ")));
                            return own.contains("it is open: anyone")
                                    && own.contains("listens on the loopback address only");
                        });
    }

    @Test
    void servesClientsThatBringCredentials() throws Exception {
        for (String authorization : List.of(Users.basic("bob"), "Other scheme", "Bearer its-own")) {
            try (Protocol client = Users.session(authorization)) {
                client.ok("ping", Map.of());
            }
        }
    }
}
