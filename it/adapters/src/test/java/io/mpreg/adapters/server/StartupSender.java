package io.mpreg.adapters.server;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.transaction.UserTransaction;

/** Sends with and without a transaction while its server starts, before a cluster can form. */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class StartupSender {
    @Resource ConnectionFactory factory;
    @Resource UserTransaction transaction;

    @PostConstruct
    void started() {
        try {
            send("plain");
            transaction.begin();
            send("committed");
            transaction.commit();
            transaction.begin();
            send("rolled back");
            transaction.rollback();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private void send(String text) {
        try (JMSContext jms = factory.createContext()) {
            jms.createProducer()
                    .send(jms.createTopic("servers.started"), text)
                    .send(jms.createQueue("started"), text);
        }
    }
}
