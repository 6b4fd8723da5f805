package io.mpreg.api.cdi.bean;

import jakarta.enterprise.event.Reception;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Set;

/**
 * A synchronous observer with an action before it, and one after its success. It has both forms of
 * {@code notify}. One from a configurator has only the newer form, and misses its events in an EAR
 * on WildFly.
 */
record WatchedObserver<T>(ObserverMethod<T> observer, Runnable before, Runnable after)
        implements ObserverMethod<T> {

    @Override
    public void notify(T event) {
        before.run();
        observer.notify(event);
        after.run();
    }

    @Override
    public void notify(EventContext<T> event) {
        before.run();
        observer.notify(event);
        after.run();
    }

    @Override
    public Class<?> getBeanClass() {
        return observer.getBeanClass();
    }

    @Override
    public Bean<?> getDeclaringBean() {
        return observer.getDeclaringBean();
    }

    @Override
    public Type getObservedType() {
        return observer.getObservedType();
    }

    @Override
    public Set<Annotation> getObservedQualifiers() {
        return observer.getObservedQualifiers();
    }

    @Override
    public Reception getReception() {
        return observer.getReception();
    }

    @Override
    public TransactionPhase getTransactionPhase() {
        return observer.getTransactionPhase();
    }

    @Override
    public int getPriority() {
        return observer.getPriority();
    }
}
