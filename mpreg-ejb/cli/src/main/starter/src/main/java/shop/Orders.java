package shop;

import io.mpreg.api.Sender;
import io.mpreg.api.queue.MpregQueue;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

@ApplicationScoped
@Path("orders")
public class Orders {
    @Inject
    @MpregQueue("orders")
    Sender<Order> orders;

    @POST
    @Transactional
    public void place(Order order) {
        orders.send(order);
    }
}
