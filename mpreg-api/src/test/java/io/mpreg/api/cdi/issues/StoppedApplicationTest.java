package io.mpreg.api.cdi.issues;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.cdi.Container;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.topic.MpregSubscribe;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import org.junit.jupiter.api.Test;

/** A stopping application notifies its node, which then releases the application's classes. */
class StoppedApplicationTest {

    @ApplicationScoped
    public static class Shop {
        @MpregSubscribe("orders")
        public void order(String text) {}
    }

    @Test
    void theNodeIsNotifiedOnceAfterTheLastRegistrationHasEnded() throws Exception {
        try (MemoryNode node = MemoryNode.published("n")) {
            try (SeContainer container = Container.of(Shop.class)) {
                node.awaitRegistration();
                container
                        .select(MpregClient.class)
                        .get()
                        .topics()
                        .subscribe("a", String.class, m -> {});
                assertThat(node.stopped).isEmpty();
            }
            assertThat(node.stopped).containsExactly("application with registrations []");
        }
    }
}
