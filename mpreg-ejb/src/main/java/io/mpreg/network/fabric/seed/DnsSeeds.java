package io.mpreg.network.fabric.seed;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The seeds behind a DNS name: one for each address, with the scheme, port and path of the URL. */
public record DnsSeeds(URI url) implements SeedSource {
    @Override
    public List<Seed> find() throws IOException {
        return Seed.of(url).resolve().stream()
                .map(address -> new Seed(url, Optional.of(address)))
                .toList();
    }

    @Override
    public String toString() {
        return "mpreg.cluster.dns = '" + url + "'";
    }
}
