package io.mpreg.sample.orders;

import io.mpreg.api.workflow.WorkflowStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.jspecify.annotations.Nullable;

/** The desk's HTTP interface. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class OrdersResource {

    @Inject OrderDesk desk;
    @Inject Bookkeeping bookkeeping;
    @Inject NightlyClosing closing;
    @Inject Checkout checkout;

    @POST
    @Path("orders")
    @Consumes(MediaType.APPLICATION_JSON)
    public PlacedOrder place(@Nullable OrderForm form) {
        if (form == null) {
            throw new OrderDeclinedException("An order needs customer, article and cents.");
        }
        form.validate();
        return desk.place(form);
    }

    @POST
    @Path("checkouts")
    @Consumes(MediaType.APPLICATION_JSON)
    public PlacedOrder checkOut(@Nullable CheckoutForm form) {
        if (form == null) {
            throw new OrderDeclinedException("A checkout needs order, card and address.");
        }
        form.validate();
        return checkout.start(form);
    }

    @POST
    @Path("checkouts/{order}/paid")
    public void paid(@PathParam("order") String order) {
        checkout.paid(checkoutOf(order).info().requestId());
    }

    @GET
    @Path("checkouts/{order}")
    public WorkflowStatus checkoutOf(@PathParam("order") String order) {
        return checkout.status(order).orElseThrow(NotFoundException::new);
    }

    @GET
    @Path("summary")
    public Summary summary() {
        return bookkeeping.summary();
    }

    @GET
    @Path("closings")
    public Closings closings() {
        return new Closings(closing.next(), closing.latest());
    }

    @POST
    @Path("closings")
    public void closeNow() {
        closing.runNow();
    }
}
