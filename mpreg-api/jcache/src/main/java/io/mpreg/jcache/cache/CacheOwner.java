package io.mpreg.jcache.cache;

import io.mpreg.jcache.codec.Conversion;
import io.mpreg.jcache.link.NodeAccess;
import io.mpreg.jcache.settings.ManagerSettings;
import java.util.function.Consumer;
import javax.cache.Cache;
import javax.cache.CacheManager;

/**
 * A manager, as its caches see it.
 *
 * @param manager the manager itself
 * @param settings its settings
 * @param node its way to the node
 * @param conversion its means to convert keys and values
 * @param onClose receives each cache that has closed
 */
public record CacheOwner(
        CacheManager manager,
        ManagerSettings settings,
        NodeAccess node,
        Conversion conversion,
        Consumer<Cache<?, ?>> onClose) {}
