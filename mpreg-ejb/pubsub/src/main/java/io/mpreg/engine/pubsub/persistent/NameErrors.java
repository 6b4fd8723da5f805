package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.pubsub.deliver.Disconnection;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.durable.DurableNames;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;

/** The errors of a name's queue, in the words of a subscription. */
final class NameErrors {

    private static final Logger LOG = System.getLogger(NameErrors.class.getName());

    private NameErrors() {}

    /** Returns the failure of a consumer whose place another one has taken. */
    static MpregException taken(PersistentName name) {
        return MpregException.of(ErrorCode.CONFLICT, "another subscriber has " + mention(name));
    }

    /**
     * Returns whether a consumer has given way to an instance of its application on another node.
     */
    static boolean isByInstance(Throwable end) {
        return ErrorCodec.typed(end).details().containsKey("instance");
    }

    /** Returns the error that a listener gets for the end of its consumer. */
    static MpregException ofEnd(
            ExchangeContext shared,
            PersistentName name,
            ListenerAdapter listener,
            Throwable cause) {
        MpregException why = ErrorCodec.typed(cause);
        if (why.code() == ErrorCode.LIMIT_REACHED) {
            return Disconnection.failure(
                    shared,
                    listener.id(),
                    String.valueOf(why.details().get("topic")),
                    String.valueOf(why.details().get("messageId")));
        }
        // An operator's disconnection has the same code.
        return why.code() == ErrorCode.CONFLICT
                        && String.valueOf(why.getMessage()).contains(mention(name))
                ? DurableNames.takenOver(shared, name.name(), listener)
                : why;
    }

    /** Logs that the executor of a listener has refused a task. */
    static void warnOfNoThread(ExchangeContext shared, PersistentName name, Throwable refusal) {
        if (shared.events.warnings.allows()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "no thread for the listener of " + LogText.of(mention(name)) + "; trying again",
                    refusal);
        }
    }

    /** Logs an unexpected failure that ends a subscription. */
    static void warnOfFailure(PersistentName name, Throwable failure) {
        LOG.log(
                Logger.Level.WARNING,
                "the subscription under "
                        + LogText.of(mention(name))
                        + " has failed; subscribe again",
                LogText.of(failure));
    }

    /** Logs that a failed subscription may have left a queue. */
    static void warnOfLeftover(String queue, String why) {
        LOG.log(
                Logger.Level.WARNING,
                "a failed subscription has created queue ''{0}'', which may go on collecting: {1}. Subscribe again, or delete it",
                LogText.of(queue),
                LogText.of(why));
    }

    private static String mention(PersistentName name) {
        return "durable name '" + name.name() + "'";
    }
}
