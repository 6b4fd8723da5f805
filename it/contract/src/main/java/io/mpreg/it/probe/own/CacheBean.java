package io.mpreg.it.probe.own;

import io.mpreg.engine.cache.CacheEngine;
import jakarta.annotation.security.PermitAll;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;

/**
 * An application's bean that gets the cache at its start, and shares a name with a bean of MPREG.
 */
@Singleton
@Startup
@PermitAll
public class CacheBean {

    @Inject CacheEngine cache;

    public boolean has(String region) {
        return cache.regions().contains(region);
    }
}
