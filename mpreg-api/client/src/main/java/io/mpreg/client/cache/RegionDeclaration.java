package io.mpreg.client.cache;

import io.mpreg.api.cache.RegionSpec;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.Restorable;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.cache.InRegion;
import io.mpreg.wire.cache.RegionForms;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The declaration of a region, which is repeated on each new link. Those of one name are equal. */
record RegionDeclaration(String region, RegionSpec spec, Connection connection)
        implements Restorable {
    private static final System.Logger LOG = System.getLogger(RemoteCache.class.getName());

    /** Logs the settings that an existing region lacks, and returns whether the region is new. */
    static boolean reported(String region, RegionForms.Creation reply) {
        if (!reply.differs().isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "region ''{0}'' exists, with other settings than asked for: {1}",
                    region,
                    reply.differs());
        }
        return reply.created();
    }

    Request request() {
        return Request.of(
                RegionForms.CONFIGURE,
                InRegion.of(region, new RegionForms.Configuration(spec, true)));
    }

    void answered(Fields reply) {
        reported(region, RegionForms.CONFIGURE.reply().read(reply).reply());
    }

    @Override
    public CompletionStage<?> restore() {
        return connection.requestEarly(request()).thenAccept(this::answered);
    }

    @Override
    public String name() {
        return "region '" + region + "'";
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RegionDeclaration that && region.equals(that.region);
    }

    @Override
    public int hashCode() {
        return region.hashCode();
    }
}
