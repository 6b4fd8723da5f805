package io.mpreg.jms.error;

import jakarta.jms.JMSException;

/** An operation of the provider that has no result. */
@FunctionalInterface
public interface JmsAction {

    void run() throws JMSException;
}
