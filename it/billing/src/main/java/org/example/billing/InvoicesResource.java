package org.example.billing;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** Takes invoices over HTTP, and sends them to the queue of the {@link Cashier}. */
@Stateless
@Path("invoices")
@JMSDestinationDefinition(
        name = InvoicesResource.INVOICES,
        interfaceName = "jakarta.jms.Queue",
        destinationName = "invoices")
public class InvoicesResource {

    static final String INVOICES = "java:app/jms/invoices";

    private static final int MAX_NAME = 80;

    @Inject JMSContext jms;

    @Resource(lookup = INVOICES)
    Queue invoices;

    @Inject Journal journal;

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response send(
            @FormParam("customer") @DefaultValue("") String customer,
            @FormParam("cents") @DefaultValue("") String cents,
            @FormParam("card") @DefaultValue("valid") String card) {
        if (customer.isBlank() || customer.length() > MAX_NAME) {
            return refusal("customer takes a name of 1 to " + MAX_NAME + " characters");
        }
        if (!cents.matches("[1-9][0-9]{0,8}")) {
            return refusal("cents takes a whole number from 1 to 999999999");
        }
        if (!card.matches("valid|expired")) {
            return refusal("card takes valid or expired");
        }
        Invoice invoice =
                new Invoice(customer.strip(), Long.parseLong(cents), card.equals("expired"));
        jms.createProducer().send(invoices, invoice.body());
        journal.add(Journal.Step.SENT, invoice, 0);
        return Response.accepted().build();
    }

    private static Response refusal(String reason) {
        return Response.status(Response.Status.BAD_REQUEST)
                .type(MediaType.TEXT_PLAIN)
                .entity(reason)
                .build();
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    public Journal.Summary summary() {
        return journal.summary();
    }
}
