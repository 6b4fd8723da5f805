package io.mpreg.web.startup;

/**
 * A part of the application server that a node needs, with its name on each server. The version of
 * a feature depends on the server's level of Jakarta EE.
 */
enum ServerPart {
    EJB("Enterprise Beans (EJB)", "jakarta.ejb.Singleton", "enterpriseBeansLite", "ejb3"),
    CDI("CDI", "jakarta.enterprise.inject.spi.CDI", "cdi", "weld"),
    WEBSOCKET(
            "Jakarta WebSocket",
            "jakarta.websocket.server.ServerContainer",
            "websocket",
            "undertow"),
    CONCURRENCY(
            "Jakarta Concurrency",
            "jakarta.enterprise.concurrent.ManagedThreadFactory",
            "concurrent",
            "ee"),
    JSONB("JSON-B", "jakarta.json.bind.Jsonb", "jsonb", "ee"),
    CONFIG(
            "MicroProfile Config",
            "org.eclipse.microprofile.config.Config",
            "mpConfig",
            "microprofile-config-smallrye"),
    FAULT_TOLERANCE(
            "MicroProfile Fault Tolerance",
            "org.eclipse.microprofile.faulttolerance.Retry",
            "mpFaultTolerance",
            "microprofile-fault-tolerance-smallrye");

    private final String title;
    private final String apiClass;
    private final String libertyFeature;
    private final String wildFlySubsystem;

    ServerPart(String title, String apiClass, String libertyFeature, String wildFlySubsystem) {
        this.title = title;
        this.apiClass = apiClass;
        this.libertyFeature = libertyFeature;
        this.wildFlySubsystem = wildFlySubsystem;
    }

    /** Returns the name of a class that applications see if the server has this part. */
    String apiClass() {
        return apiClass;
    }

    /** Returns the part's name, and what to add to the server to get it. */
    String describe(boolean wildFly) {
        return title
                + (wildFly ? " (subsystem " + wildFlySubsystem : " (feature " + libertyFeature)
                + ")";
    }
}
