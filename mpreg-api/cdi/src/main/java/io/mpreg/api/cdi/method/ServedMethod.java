package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.carrier.Carriers;
import io.mpreg.api.cdi.carrier.ReceiverValues;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.Prerequisite;
import io.mpreg.api.cdi.node.Prerequisites;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.security.MethodGuard;
import io.mpreg.api.cdi.transaction.ConsumerTransaction;
import io.mpreg.client.Receiver;
import jakarta.enterprise.inject.spi.Bean;
import java.util.Optional;

/** A method of a bean that a node calls. */
interface ServedMethod {

    Bean<?> bean();

    MethodSignature signature();

    MethodGuard guard();

    MethodRole role();

    /** Returns whether it runs without the required carried values too. A schedule has none. */
    default boolean isShared() {
        return role() == MethodRole.SCHEDULE
                || Carriers.isShared(signature().method(), bean().getBeanClass());
    }

    /** Returns the carried values around its calls. */
    default ReceiverValues values(BeanInvoker invoker, NodeTracker node) {
        return new ReceiverValues(node.carriers(), invoker::inContext, isShared());
    }

    /** Returns the transaction that MPREG may begin around its calls. */
    default Optional<ConsumerTransaction> around() {
        return Optional.empty();
    }

    /** Takes the receiver that shows its state. */
    default void shownAs(Receiver receiver) {
        around().ifPresent(transaction -> transaction.shownAs(receiver));
    }

    /**
     * Returns its entry for {@link io.mpreg.api.spi.ApplicationDeclarer#declareReceivers}, if it
     * has one.
     */
    Optional<String> durableReceiver();

    /** Adds what must exist of it before the application's own messages leave. */
    Prerequisite addTo(Prerequisites all);

    /** A method that has a registration to itself, unlike a consumer. */
    interface Registered extends ServedMethod {

        /**
         * Creates the registration of this method.
         *
         * @param invoker calls the method
         * @param running counts its calls
         * @param node provides application threads
         * @param receiver takes the failures that are not the fault of a message
         */
        TrackedRegistration<?> tracked(
                BeanInvoker invoker, CallsInFlight running, NodeTracker node, Receiver receiver);
    }
}
