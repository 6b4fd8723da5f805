package io.mpreg.faults.ledger.web;

import io.mpreg.bench.server.Database;
import io.mpreg.ledger.app.PartnerService;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The server's data source, and the partners' service over HTTP. */
@ApplicationScoped
public class ServerResources {

    @Resource(lookup = Database.JNDI_NAME)
    @Nullable DataSource database;

    @Produces
    DataSource database() {
        return Objects.requireNonNull(database);
    }

    @Produces
    PartnerService partners() {
        String address = System.getProperty("ledger.partners");
        return (request, kind, entry) -> {
            URI call = URI.create("%s/%s/%s/%s".formatted(address, request, kind, entry.id()));
            try (InputStream answer = call.toURL().openStream()) {
                return PartnerService.Answer.valueOf(
                        new String(answer.readAllBytes(), StandardCharsets.UTF_8));
            }
        };
    }
}
