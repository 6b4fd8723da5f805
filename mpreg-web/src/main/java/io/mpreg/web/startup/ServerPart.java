package io.mpreg.web.startup;

/** A part of the application server that a node needs, with its name on each server. */
enum ServerPart {
    EJB("Enterprise Beans (EJB)", "jakarta.ejb.Singleton", "enterpriseBeansLite-4.0", "ejb3"),
    CDI("CDI", "jakarta.enterprise.inject.spi.CDI", "cdi-4.0", "weld"),
    WEBSOCKET(
            "Jakarta WebSocket",
            "jakarta.websocket.server.ServerContainer",
            "websocket-2.1",
            "undertow"),
    CONCURRENCY(
            "Jakarta Concurrency",
            "jakarta.enterprise.concurrent.ManagedThreadFactory",
            "concurrent-3.0",
            "ee"),
    JSONB("JSON-B", "jakarta.json.bind.Jsonb", "jsonb-3.0", "ee"),
    CONFIG(
            "MicroProfile Config",
            "org.eclipse.microprofile.config.Config",
            "mpConfig-3.1",
            "microprofile-config-smallrye"),
    FAULT_TOLERANCE(
            "MicroProfile Fault Tolerance",
            "org.eclipse.microprofile.faulttolerance.Retry",
            "mpFaultTolerance-4.1",
            "microprofile-fault-tolerance-smallrye"),
    HEALTH(
            "MicroProfile Health",
            "org.eclipse.microprofile.health.HealthCheck",
            "mpHealth-4.0",
            "microprofile-health-smallrye");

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
