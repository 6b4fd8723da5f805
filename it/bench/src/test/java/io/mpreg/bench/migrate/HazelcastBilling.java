package io.mpreg.bench.migrate;

import com.hazelcast.core.HazelcastInstance;

/** The service on Hazelcast. */
public class HazelcastBilling {
    void run(HazelcastInstance hazelcast, Invoices invoices) throws InterruptedException {
        while (true) {
            String order = hazelcast.<String>getQueue("orders").take();
            hazelcast.getTopic("billed").publish(invoices.write(order));
        }
    }
}
