package io.mpreg.it.probe.region;

import io.mpreg.api.MpregClient;
import io.mpreg.api.cache.MpregRegion;
import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;

/** A bean that writes to its declared region before its application has started. */
@Singleton
@Startup
@MpregRegion(name = EarlyWriter.REGION, ttl = "2h")
@MpregRegion(name = EarlyWriter.UNUSED, ttl = "3h")
public class EarlyWriter {
    public static final String REGION = "declared.early";
    public static final String UNUSED = "declared.unused";

    @Inject MpregClient mpreg;

    @PostConstruct
    void started() {
        mpreg.cache(REGION).put(mpreg.attachment().name(), 1);
    }
}
