package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.cdi.fake.FakeServer;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import org.junit.jupiter.api.Test;

/** A bean with a qualified client could not be passivated. */
class PassivatedClientTest {
    @Dependent
    static class Cart {
        @Inject
        @MpregTransactions(TransactionMode.JOIN)
        MpregClient mpreg;
    }

    @Test
    void aClientKeepsItsModeThroughRepeatedPassivation() throws Exception {
        try (FakeServer server = new FakeServer("h2");
                MemoryNode node = MemoryNode.published("node");
                SeContainer container = Container.of(Cart.class)) {
            MpregClient restored = copy(copy(container.select(Cart.class).get().mpreg));
            server.transaction.begin();
            assertThat(restored.queues().send("q", 1).awaitsCommit()).isTrue();
            server.transaction.commit();
            assertThat(node.transactions.delivered).containsExactly("q 1");
        }
    }

    private static MpregClient copy(MpregClient client) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(client);
        }
        try (ObjectInputStream in =
                new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            return (MpregClient) in.readObject();
        }
    }
}
