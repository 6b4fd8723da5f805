package io.mpreg.it.probe.security;

import jakarta.annotation.Resource;
import jakarta.annotation.security.PermitAll;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Stateless;

/** A session bean that knows nothing of MPREG. */
@Stateless
@PermitAll
public class NeighbourEjb {
    @Resource SessionContext context;

    public String greeting() {
        return "hello " + context.getCallerPrincipal().getName();
    }
}
