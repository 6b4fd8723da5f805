package io.mpreg.jms.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.RunningNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;

/** Spring Boot's own configuration of listeners and templates, on the pool that it supports. */
@Tag("slow")
class SpringBootTest {
    @EnableAutoConfiguration
    static class Shop {
        @Bean
        RunningNode node() {
            return RunningNode.start();
        }

        @Bean(destroyMethod = "stop")
        JmsPoolConnectionFactory connections(RunningNode node) {
            JmsPoolConnectionFactory pool = new JmsPoolConnectionFactory();
            pool.setConnectionFactory(
                    new MpregConnectionFactory((user, password) -> node.remote("boot")));
            return pool;
        }

        @JmsListener(destination = "orders")
        public String bill(String order) {
            return "invoice for " + order;
        }
    }

    @Test
    void aListenerAnswersEachRequest() throws Exception {
        try (var application =
                SpringApplication.run(
                        Shop.class,
                        "--spring.main.banner-mode=off",
                        "--spring.jms.template.receive-timeout=30s",
                        "--spring.main.log-startup-info=false")) {
            JmsTemplate template = application.getBean(JmsTemplate.class);
            for (String order : List.of("17", "18")) {
                assertThat(
                                template.sendAndReceive(
                                                "orders",
                                                session -> session.createTextMessage(order))
                                        .getBody(String.class))
                        .isEqualTo("invoice for " + order);
            }
        }
    }
}
