package io.mpreg.adapters.app;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;

/** Sends while the server starts, when the node may not be there yet, and after commits. */
@Singleton
@Startup
public class Starter {
    @Resource ConnectionFactory factory;

    @PostConstruct
    void started() {
        try (JMSContext jms = factory.createContext()) {
            jms.createProducer().send(jms.createQueue("started"), "started");
        }
    }

    /** An observer of the success of a transaction. */
    @ApplicationScoped
    public static class AfterSuccess {
        @Resource ConnectionFactory factory;

        void send(@Observes(during = TransactionPhase.AFTER_SUCCESS) Queue to) {
            try (JMSContext jms = factory.createContext()) {
                jms.createProducer().send(to, "after success");
            }
        }
    }
}
