package io.mpreg.jms.adapter;

import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.RootCause;
import io.mpreg.client.FailureRule;
import io.mpreg.client.Receiver;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.feed.PooledListener;
import io.mpreg.jms.feed.Received;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.work.BranchResource;
import io.mpreg.jms.work.BranchWork;
import io.mpreg.jms.work.SessionWork;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * One of the ways into a message-driven bean. The server begins a transaction around each call, if
 * the bean has one, and the delivery becomes a part of its branch.
 *
 * <p><b>Threads.</b> One thread at a time.
 */
final class BeanEndpoint implements PooledListener {

    private static final System.Logger LOG = System.getLogger(BeanEndpoint.class.getName());

    private final Bean bean;
    private final SessionWork automatic;
    private final BranchWork branches;
    private final XAResource resource;
    private @Nullable MessageEndpoint endpoint;
    private @Nullable Throwable failure;
    private @Nullable Duration pause;

    /**
     * The things that the endpoints of a bean share.
     *
     * @param transacted whether the server begins a transaction for each call
     */
    record Bean(
            MessageEndpointFactory endpoints,
            Method onMessage,
            boolean transacted,
            int mode,
            Login login,
            ConnectionScope scope,
            CurrentTransaction transaction,
            Receiver receiver,
            BeanFailures failures) {}

    BeanEndpoint(Bean bean) {
        this.bean = bean;
        this.automatic = JmsErrors.callUnchecked(() -> SessionWork.of(bean.scope, bean.mode));
        this.branches = new BranchWork(bean.scope);
        this.resource = new BranchResource(bean.scope, branches, bean.login.isLocal());
    }

    private MessageEndpoint endpoint() throws UnavailableException {
        if (endpoint == null) {
            endpoint = bean.endpoints.createEndpoint(bean.transacted ? resource : null);
        }
        return endpoint;
    }

    /* Open Liberty refuses an endpoint beyond the bean's maxEndpoints. */
    @Override
    public boolean open() {
        try {
            endpoint();
            return true;
        } catch (UnavailableException | RuntimeException e) {
            return false;
        }
    }

    @Override
    public Optional<Duration> takePause() {
        Optional<Duration> due = Optional.ofNullable(pause);
        pause = null;
        return due;
    }

    @Override
    public void awaitTurn() {
        automatic.awaitTurn();
    }

    @Override
    public void handing(Received received) throws JMSException {
        try {
            endpoint().beforeDelivery(bean.onMessage);
        } catch (ResourceException | NoSuchMethodException | RuntimeException e) {
            release();
            bean.receiver.failing("the server cannot call it: " + RootCause.describe(e));
            throw ResourceErrors.refusal(
                    "the server cannot call the bean "
                            + bean.endpoints.getEndpointClass().getName(),
                    e);
        }
        if (!bean.transacted) {
            automatic.handing(received);
            return;
        }
        try {
            branches.handing(received);
        } catch (JMSException e) {
            end(true);
            throw e;
        }
    }

    @Override
    public void onMessage(Message message) {
        if (bean.transacted) {
            branches.enlistment()
                    .ifPresent(branch -> bean.transaction.remember(bean.login, branch));
        }
        bean.receiver.callBegins();
        try {
            ((MessageListener) Objects.requireNonNull(endpoint)).onMessage(message);
        } catch (RuntimeException | Error e) {
            failure = e;
            throw e;
        } finally {
            bean.receiver.callReturned();
        }
    }

    @Override
    public void handed(Received received, boolean failed) {
        Throwable cause = failure;
        failure = null;
        if (cause != null) {
            bean.failures
                    .judge(received.delivery(), cause)
                    .ifPresent(wait -> excuse(received, wait, cause));
        } else {
            bean.receiver.worked();
        }
        if (failed && bean.transacted) {
            // Also where the failure came before the bean, and the server knows nothing of it.
            branches.fail();
        }
        boolean ended = end(failed);
        if (!bean.transacted) {
            automatic.handed(received, failed || !ended);
        }
    }

    private void excuse(Received received, FailureRule.Wait wait, Throwable cause) {
        if (wait.wholeReceiver()) {
            received.excuse(Refusal.release());
            pause = wait.time();
        } else {
            received.excuse(Refusal.postpone(wait.time(), RootCause.describe(cause)));
        }
    }

    /** Has the server end the call and its transaction, and returns whether it has succeeded. */
    private boolean end(boolean failed) {
        boolean ended = false;
        try {
            Objects.requireNonNull(endpoint).afterDelivery();
            ended = true;
        } catch (ResourceException | RuntimeException e) {
            LOG.log(
                    failed ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                    "a call of the bean "
                            + bean.endpoints.getEndpointClass().getName()
                            + " has not ended well, so its message may come again",
                    e);
        }
        if (failed || !ended) {
            release();
        }
        // A branch that the server has left open would keep its message for ever.
        branches.discardAll();
        return ended;
    }

    /* A server may have discarded the endpoint of a failed call. */
    private void release() {
        MessageEndpoint last = endpoint;
        endpoint = null;
        try {
            if (last != null) {
                last.release();
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "an endpoint was not released", e);
        }
    }

    @Override
    public void close() {
        automatic.close();
        release();
    }
}
