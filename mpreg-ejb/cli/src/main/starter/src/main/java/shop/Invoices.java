package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.List;

@ApplicationScoped
@Path("invoices")
public class Invoices {
    @PersistenceContext EntityManager database;

    /** Returns the order of each invoice. */
    @GET
    @Produces("application/json")
    public List<Integer> billedOrders() {
        return database.createQuery(
                        "SELECT i.orderId FROM Invoice i ORDER BY i.orderId", Integer.class)
                .getResultList();
    }
}
