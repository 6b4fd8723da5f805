package io.mpreg.cli.jms.declaration;

import io.mpreg.cli.jms.archive.AppModule;

/**
 * The owner of a {@code java:comp} namespace.
 *
 * @param bean a bean of an EJB jar; empty for the whole module, as always in a WAR
 */
public record Scope(AppModule module, String bean) {
    public Scope {
        bean = module.type() == AppModule.Type.EJB ? bean : "";
    }

    /** Returns the scope of the module. */
    public Scope whole() {
        return new Scope(module, "");
    }
}
