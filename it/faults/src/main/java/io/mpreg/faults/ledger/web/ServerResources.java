package io.mpreg.faults.ledger.web;

import io.mpreg.bench.server.Database;
import io.mpreg.ledger.app.AfterCommit;
import io.mpreg.ledger.app.PartnerService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** The server's data source, and the partners' service over HTTP. */
@ApplicationScoped
public class ServerResources {

    /* WildFly would resolve this name in a @Resource below java:comp/env. */
    @Produces
    @SuppressWarnings("BanJNDI") // the name is a constant
    DataSource database() throws NamingException {
        return InitialContext.doLookup(Database.JNDI_NAME);
    }

    @Produces
    @SuppressWarnings("BanJNDI") // the name is a constant
    AfterCommit afterCommit() throws NamingException {
        return new AfterCommit(
                InitialContext.doLookup("java:comp/TransactionSynchronizationRegistry"));
    }

    @Produces
    PartnerService partners() {
        String address = System.getProperty("ledger.partners");
        return (request, kind, entry) -> {
            URI call =
                    URI.create(
                            "%s/%s/%s/%s/%s"
                                    .formatted(
                                            address, request, kind, entry.id(), entry.partner()));
            try (InputStream answer = call.toURL().openStream()) {
                return PartnerService.Answer.valueOf(
                        new String(answer.readAllBytes(), StandardCharsets.UTF_8));
            }
        };
    }
}
