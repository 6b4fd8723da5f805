package io.mpreg.sample.orders;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** The refusal of an order. It rolls the transaction back and becomes an HTTP 422 response. */
public class OrderDeclinedException extends WebApplicationException {

    private static final long serialVersionUID = 1L;
    private static final int UNPROCESSABLE = 422;

    OrderDeclinedException(String reason) {
        super(
                reason,
                Response.status(UNPROCESSABLE).type(MediaType.TEXT_PLAIN).entity(reason).build());
    }
}
