package io.mpreg.sample.desk;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;

/** The desk's report as JSON, and the button that rebuilds it. */
@Path("/")
@RequestScoped
public class DeskResource {

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    @Inject Report report;
    @Inject Archive archive;
    @Inject Ledger ledger;

    @GET
    @Path("summary")
    @Produces(MediaType.APPLICATION_JSON)
    public Summary summary() {
        return report.summary();
    }

    /** Reads the archive again from its start, and answers once the old figures are gone. */
    @POST
    @Path("rebuild")
    public void rebuild() throws InterruptedException {
        int before = ledger.rebuilds();
        archive.rewind();
        ledger.awaitRebuilds(before + 1, PATIENCE);
    }
}
