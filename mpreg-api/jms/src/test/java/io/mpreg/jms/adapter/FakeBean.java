package io.mpreg.jms.adapter;

import io.mpreg.api.transaction.BranchId;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A message-driven bean, with the part of a server that begins and ends its transactions. */
final class FakeBean implements MessageEndpointFactory {

    private static final AtomicInteger TRANSACTIONS = new AtomicInteger();

    /** The texts that it has got, with a mark if they were redelivered. */
    final BlockingQueue<String> got = new LinkedBlockingQueue<>();

    final AtomicInteger endpoints = new AtomicInteger();
    final AtomicInteger refusals = new AtomicInteger();

    volatile String name = "shop#shop.war#Billing";
    volatile boolean unavailable;
    volatile Class<?> type = Endpoint.class;
    volatile int maxEndpoints = Integer.MAX_VALUE;
    volatile Consumer<String> body = text -> {};
    volatile Ending ending = (resource, xid) -> resource.commit(xid, true);

    /** The way in which the transaction manager ends a branch. */
    interface Ending {
        void end(XAResource resource, Xid xid) throws XAException;
    }

    @Override
    public synchronized MessageEndpoint createEndpoint(XAResource resource)
            throws UnavailableException {
        if (unavailable || endpoints.get() == maxEndpoints) {
            refusals.incrementAndGet();
            throw new UnavailableException("the application is paused");
        }
        endpoints.incrementAndGet();
        return new Endpoint(resource);
    }

    @Override
    public MessageEndpoint createEndpoint(XAResource resource, long timeout)
            throws UnavailableException {
        return createEndpoint(resource);
    }

    @Override
    public boolean isDeliveryTransacted(Method method) {
        return true;
    }

    @Override
    public String getActivationName() {
        return name;
    }

    @Override
    public Class<?> getEndpointClass() {
        return type;
    }

    private final class Endpoint implements MessageEndpoint, MessageListener {
        private final XAResource resource;
        private Xid xid;

        Endpoint(XAResource resource) {
            this.resource = resource;
        }

        @Override
        public void beforeDelivery(Method method) throws ResourceException {
            xid =
                    new BranchId(
                            1,
                            ByteBuffer.allocate(4).putInt(TRANSACTIONS.incrementAndGet()).array(),
                            new byte[1]);
            try {
                resource.start(xid, XAResource.TMNOFLAGS);
            } catch (XAException e) {
                throw new ResourceException(e);
            }
        }

        @Override
        public void onMessage(Message message) {
            String text =
                    JmsErrors.callUnchecked(
                            () ->
                                    message.getBody(String.class)
                                            + (message.getJMSRedelivered() ? "*" : ""));
            got.add(text);
            body.accept(text);
        }

        @Override
        public void afterDelivery() throws ResourceException {
            try {
                resource.end(xid, XAResource.TMSUCCESS);
                ending.end(resource, xid);
            } catch (XAException e) {
                throw new ResourceException(e);
            }
        }

        @Override
        public void release() {
            endpoints.decrementAndGet();
        }
    }
}
