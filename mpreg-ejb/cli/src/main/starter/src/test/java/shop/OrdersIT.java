package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueSpec;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.io.File;
import java.time.Duration;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ArquillianExtension.class)
public class OrdersIT {
    @Inject Orders orders;
    @Inject MpregClient mpreg;
    @Inject UserTransaction transaction;

    @Deployment
    public static WebArchive application() {
        File built = new File("target/shop.war");
        return ShrinkWrap.create(WebArchive.class, "shop-test.war")
                .merge(ShrinkWrap.createFromZipFile(WebArchive.class, built));
    }

    /* The node keeps its data from one run to the next. */
    @BeforeEach
    void emptyTheQueues() {
        for (String queue : List.of("orders", "invoices")) {
            mpreg.queues().create(QueueSpec.named(queue));
            mpreg.queues().purge(queue);
        }
    }

    @Test
    void anOrderThatRollsBackIsNotBilled() throws Exception {
        transaction.begin();
        orders.place(new Order(1, "tea", 2));
        transaction.rollback();

        transaction.begin();
        orders.place(new Order(2, "tea", 2));
        transaction.commit();

        // The queue keeps the order, so an invoice for order 1 would come first.
        var first = mpreg.queues().take("invoices", String.class, Duration.ofMinutes(1));
        first.orElseThrow().ack().toCompletableFuture().join();
        assertEquals("Invoice for order 2", first.orElseThrow().body());
    }
}
