package io.mpreg.jcache.management;

import javax.cache.management.CacheStatisticsMXBean;

/**
 * The standard's statistics of a cache, and those of this provider.
 *
 * @since 0.3
 */
public interface MpregStatisticsMXBean extends CacheStatisticsMXBean {

    /**
     * Returns the number of times that an entry was passed over because it could not be read. They
     * are counted even while statistics are off.
     */
    long getUnreadableEntries();
}
