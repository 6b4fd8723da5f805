package io.mpreg.faults.xa.probe;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * A message-driven bean that writes a row and sends an output for each input, in the transaction of
 * the delivery. Nothing here is idempotent. Row and output name the run that made them.
 */
public class ForwardingBean implements MessageListener {

    @Inject JMSContext jms;

    @Resource DataSource database;

    @Override
    public void onMessage(Message message) {
        try {
            forward(
                    ((Queue) message.getJMSDestination()).getQueueName(),
                    message.getBody(String.class));
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }

    /* The trap knows this method and its first parameter. */
    private void forward(String queue, String input) throws SQLException {
        String run = input + " " + UUID.randomUUID();
        try (Connection connection = database.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO forwarded VALUES (?)")) {
            insert.setString(1, run);
            insert.executeUpdate();
        }
        jms.createProducer().send(jms.createQueue(queue + "-out"), run);
    }
}
