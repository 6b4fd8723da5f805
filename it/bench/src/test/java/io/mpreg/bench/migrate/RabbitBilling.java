package io.mpreg.bench.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DeliverCallback;
import java.io.IOException;

/** The service on RabbitMQ. */
public class RabbitBilling {
    void start(Channel channel, Invoices invoices) throws IOException {
        channel.queueDeclare("orders", true, false, false, null);
        DeliverCallback bill =
                (consumer, order) -> {
                    String invoice = invoices.write(new String(order.getBody(), UTF_8));
                    channel.basicPublish("amq.topic", "billed", null, invoice.getBytes(UTF_8));
                    channel.basicAck(order.getEnvelope().getDeliveryTag(), false);
                };
        channel.basicConsume("orders", false, bill, consumer -> {});
    }
}
