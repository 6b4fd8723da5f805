package io.mpreg.cli.jms.declaration;

/**
 * A JNDI name in one spelling for both servers: {@code jms/orders} of Liberty and {@code
 * java:/jms/orders} of WildFly are equal.
 */
public record JndiName(String text) {
    /** The default connection factory. */
    public static final JndiName DEFAULT_FACTORY =
            new JndiName("java:comp/DefaultJMSConnectionFactory");

    private static final String ENVIRONMENT = "java:comp/env/";

    /** Reads a name that is looked up; a relative one is a name of the server. */
    public static JndiName ofLookup(String name) {
        String path = name.strip().replaceFirst("^java:", "").replaceFirst("^/", "");
        boolean namespace =
                name.strip().startsWith("java:")
                        && path.matches("(?s)(comp|module|app|global|jboss)/.*");
        return new JndiName((namespace ? "java:" : "java:/") + path);
    }

    /** Reads a name that is declared; a relative one is in {@code java:comp/env}. */
    public static JndiName ofDeclaration(String name) {
        return ofLookup(isRelative(name) ? ENVIRONMENT + name.strip() : name);
    }

    public static boolean isRelative(String name) {
        return !name.strip().startsWith("java:");
    }

    /** Returns whether the server's configuration can bind this name. */
    public boolean isOfServer() {
        return text.startsWith("java:/") || text.startsWith("java:jboss/");
    }

    public boolean isOfComponent() {
        return text.startsWith("java:comp/");
    }

    /** Returns whether this name means something else in each module. */
    public boolean isLocal() {
        return isOfComponent() || text.startsWith("java:module/");
    }

    /** Returns whether other applications see this name. */
    public boolean isShared() {
        return isOfServer() || text.startsWith("java:global/");
    }

    /** Returns the name as a descriptor declares it, or as Liberty's configuration binds it. */
    public String relative() {
        return isOfServer()
                ? text.replaceFirst("^java:/?", "")
                : text.replaceFirst("^" + ENVIRONMENT, "");
    }

    /** Returns the name of the queue or topic, where nothing else gives one. */
    public String destinationName() {
        return text.replaceFirst(
                "^java:(/|jboss/(exported/)?|(comp|module|app|global)/(env/)?)(jms/)?((queue|topic)/)?(?=.)",
                "");
    }

    @Override
    public String toString() {
        return text;
    }
}
