package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.io.File;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ArquillianExtension.class)
public class OrdersIT {
    @Inject Orders orders;
    @Inject Invoices invoices;
    @Inject UserTransaction transaction;

    @Deployment
    public static WebArchive application() {
        File built = new File("target/shop.war");
        return ShrinkWrap.create(WebArchive.class, "shop-test.war")
                .merge(ShrinkWrap.createFromZipFile(WebArchive.class, built));
    }

    @Test
    void anOrderThatRollsBackIsNotBilled() throws Exception {
        // The database keeps its rows from one run to the next.
        int last = invoices.billedOrders().stream().reduce(0, Math::max);

        transaction.begin();
        orders.place(new Order(last + 1, "tea", 2));
        transaction.rollback();

        transaction.begin();
        orders.place(new Order(last + 2, "tea", 2));
        transaction.commit();

        for (int tries = 0; tries < 600 && !invoices.billedOrders().contains(last + 2); tries++) {
            Thread.sleep(100);
        }
        assertEquals(
                List.of(last + 2),
                invoices.billedOrders().stream().filter(id -> id > last).toList());
    }
}
