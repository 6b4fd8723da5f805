package io.mpreg.cli.install;

/**
 * A subsystem that the installer may add to WildFly. Its schema is that of WildFly 27, because a
 * server reads all earlier schemas.
 */
enum WildFlySubsystem {
    FAULT_TOLERANCE(
            "microprofile-fault-tolerance-smallrye",
            "microprofile.fault-tolerance-smallrye",
            "<subsystem xmlns=\"urn:wildfly:%s:1.0\"/>"),
    HEALTH(
            "microprofile-health-smallrye",
            "microprofile.health-smallrye",
            "<subsystem xmlns=\"urn:wildfly:%s:3.0\" security-enabled=\"false\"/>"),
    /** Without a broker, it supplies the API and the injected {@code JMSContext}. */
    MESSAGING(
            "messaging-activemq",
            "messaging-activemq",
            "<subsystem xmlns=\"urn:jboss:domain:%s:14.0\"/>");

    final String id;
    final String extension;
    final String markup;

    WildFlySubsystem(String id, String extension, String markup) {
        this.id = id;
        this.extension = "org.wildfly.extension." + extension;
        this.markup = markup.replace("%s", id);
    }
}
