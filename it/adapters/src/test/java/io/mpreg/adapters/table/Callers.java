package io.mpreg.adapters.table;

import io.mpreg.api.rpc.MpregFunction;
import jakarta.annotation.security.PermitAll;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** The functions by which the test reaches the cached methods. */
@ApplicationScoped
@PermitAll
public class Callers {

    @Inject CdiReceivers cdi;
    @Inject EjbReceivers ejb;

    @MpregFunction("xxx.cdi.cached")
    public String cdi(String payload) {
        return cdi.cached(payload);
    }

    @MpregFunction("xxx.ejb.cached")
    public String ejb(String payload) {
        return ejb.cached(payload);
    }
}
