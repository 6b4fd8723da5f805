package io.mpreg.bench.beans.app.broker;

import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.beans.app.ShopOrder;
import io.mpreg.bench.beans.app.Transport;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The sending side on the broker of the other server. Records travel as text, through JSON-B. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // start sets the field
public class BrokerTransport implements Transport {

    static final Jsonb JSON = JsonbBuilder.create();

    private static final String NAME = "orders";

    private ConnectionFactory factory;

    @Override
    @SuppressWarnings("BanJNDI") // the benchmark sets the name
    public void start(boolean receiver) throws NamingException {
        if (!receiver) {
            factory = InitialContext.doLookup(System.getProperty("bench.broker.factory"));
        }
    }

    /** Returns true, because the broker has started with its server. */
    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public long send(Part part, ShopOrder order) {

        // A context from the pool for each send, as in a request of an application.
        try (JMSContext jms = factory.createContext()) {
            jms.createProducer().send(jms.createQueue(NAME), JSON.toJson(order));
        }
        return order.number();
    }
}
