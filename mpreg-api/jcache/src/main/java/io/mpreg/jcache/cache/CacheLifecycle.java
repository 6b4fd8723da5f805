package io.mpreg.jcache.cache;

import io.mpreg.jcache.event.CacheListeners;
import io.mpreg.jcache.management.BeanRegistration;
import io.mpreg.jcache.management.CacheCounters;
import io.mpreg.jcache.management.ConfigurationView;
import java.net.URI;
import javax.cache.configuration.CacheEntryListenerConfiguration;
import javax.cache.configuration.CompleteConfiguration;
import javax.cache.configuration.MutableConfiguration;

/**
 * The configuration of a cache as it changes, with its listeners and MBeans, and their end.
 *
 * <p><b>Threads.</b> Thread-safe. No listener is subscribed or closed under the lock.
 */
final class CacheLifecycle<K, V> {
    private final MutableConfiguration<K, V> configuration;
    private final CacheListeners<K, V> listeners;
    private final CacheCounters counters;
    private final BeanRegistration statisticsBean;
    private final BeanRegistration configurationBean;
    private volatile boolean closed;

    CacheLifecycle(
            URI manager,
            String cache,
            CompleteConfiguration<K, V> given,
            CacheListeners<K, V> listeners,
            CacheCounters counters) {
        this.configuration = new MutableConfiguration<>(given);
        this.listeners = listeners;
        this.counters = counters;
        statisticsBean = new BeanRegistration("CacheStatistics", manager, cache, counters);
        configurationBean =
                new BeanRegistration(
                        "CacheConfiguration",
                        manager,
                        cache,
                        new ConfigurationView(this::configuration));
    }

    void start() {
        CompleteConfiguration<K, V> given = configuration();
        given.getCacheEntryListenerConfigurations().forEach(listeners::add);
        enableStatistics(given.isStatisticsEnabled());
        enableManagement(given.isManagementEnabled());
    }

    /** Returns a copy, whose changes have no effect. */
    synchronized CompleteConfiguration<K, V> configuration() {
        return new MutableConfiguration<>(configuration);
    }

    synchronized void enableStatistics(boolean on) {
        statisticsBean.enable(on && !closed);
        counters.enable(on);
        configuration.setStatisticsEnabled(on);
    }

    synchronized void enableManagement(boolean on) {
        configurationBean.enable(on && !closed);
        configuration.setManagementEnabled(on);
    }

    void register(CacheEntryListenerConfiguration<K, V> listener) {
        synchronized (this) {
            configuration.addCacheEntryListenerConfiguration(listener);
        }
        try {
            listeners.add(listener);
        } catch (RuntimeException refused) {
            deregister(listener);
            throw refused;
        }
        if (closed) {
            listeners.remove(listener);
        }
    }

    void deregister(CacheEntryListenerConfiguration<K, V> listener) {
        synchronized (this) {
            configuration.removeCacheEntryListenerConfiguration(listener);
        }
        listeners.remove(listener);
    }

    boolean isClosed() {
        return closed;
    }

    /** Returns false if it was closed before. */
    boolean close() {
        synchronized (this) {
            if (closed) {
                return false;
            }
            closed = true;
            statisticsBean.enable(false);
            configurationBean.enable(false);
        }
        listeners.close();
        return true;
    }
}
