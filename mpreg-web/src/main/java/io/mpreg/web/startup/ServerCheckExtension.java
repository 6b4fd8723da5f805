package io.mpreg.web.startup;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;

/** Checks the server before CDI loads the beans, which fails if a part is missing. */
public class ServerCheckExtension implements Extension {
    void check(@Observes BeforeBeanDiscovery discovery) {
        ServerCheck.run();
    }
}
