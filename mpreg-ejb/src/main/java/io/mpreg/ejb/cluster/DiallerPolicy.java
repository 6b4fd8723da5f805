package io.mpreg.ejb.cluster;

import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.network.fabric.mesh.DialPolicy;
import io.mpreg.network.fabric.seed.Seed;
import io.mpreg.network.fabric.seed.SeedSource;
import io.mpreg.network.fabric.seed.TableSeeds;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import org.eclipse.microprofile.faulttolerance.exceptions.TimeoutException;

/**
 * The fabric's blocking calls through the proxy of {@link Dialler}, which applies its annotations.
 */
public record DiallerPolicy(Dialler dialler) implements DialPolicy {
    @Override
    public void dial(Attempt attempt) throws IOException {
        try {
            dialler.dial(attempt);
        } catch (TimeoutException e) {
            throw new SocketTimeoutException("the dial has timed out");
        }
    }

    @Override
    public List<Seed> find(SeedSource source) throws IOException {
        return source instanceof TableSeeds ? dialler.readTable(source) : source.find();
    }
}
