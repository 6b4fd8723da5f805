package io.mpreg.it.probe.carried;

import jakarta.enterprise.context.RequestScoped;
import java.util.Optional;

/** The tenant of a request. */
@RequestScoped
public class Tenant {
    private Optional<String> id = Optional.empty();

    public Optional<String> id() {
        return id;
    }

    public void set(Optional<String> value) {
        id = value;
    }
}
