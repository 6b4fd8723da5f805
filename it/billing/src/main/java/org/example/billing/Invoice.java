package org.example.billing;

import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import java.util.Map;

/** An amount that a customer owes, and the state of the card that pays it. */
public record Invoice(String customer, long cents, boolean cardExpired) {

    static Invoice of(Message message) throws JMSException {
        MapMessage map = (MapMessage) message;
        return new Invoice(
                map.getString("customer"), map.getLong("cents"), map.getBoolean("cardExpired"));
    }

    Map<String, Object> body() {
        return Map.of("customer", customer, "cents", cents, "cardExpired", cardExpired);
    }
}
