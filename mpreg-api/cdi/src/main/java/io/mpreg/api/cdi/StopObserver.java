package io.mpreg.api.cdi;

import jakarta.enterprise.event.Reception;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Set;

/**
 * An observer of the application's stop. In an EAR, WildFly wraps such observers and calls the
 * older form of {@code notify}, which does nothing in one from a configurator.
 */
record StopObserver(
        Class<?> extension, Type type, Set<Annotation> qualifiers, int priority, Runnable action)
        implements ObserverMethod<Object> {

    @Override
    public void notify(Object event) {
        action.run();
    }

    @Override
    public Class<?> getBeanClass() {
        return extension;
    }

    @Override
    public Type getObservedType() {
        return type;
    }

    @Override
    public Set<Annotation> getObservedQualifiers() {
        return qualifiers;
    }

    @Override
    public Reception getReception() {
        return Reception.ALWAYS;
    }

    @Override
    public TransactionPhase getTransactionPhase() {
        return TransactionPhase.IN_PROGRESS;
    }

    @Override
    public int getPriority() {
        return priority;
    }
}
