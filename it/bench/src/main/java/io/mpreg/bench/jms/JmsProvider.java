package io.mpreg.bench.jms;

import io.mpreg.bench.server.Product;

/** A provider of Jakarta Messaging in a test server. */
enum JmsProvider {
    MPREG("mpreg", "mpreg-jms"),
    /** WildFly's own broker. */
    ARTEMIS("artemis", "activemq-ra"),
    /** Open Liberty's own messaging engine. */
    LIBERTY_ENGINE("liberty-engine", "wasJms");

    private final String label;
    private final String adapter;

    JmsProvider(String label, String adapter) {
        this.label = label;
        this.adapter = adapter;
    }

    static JmsProvider builtInto(Product product) {
        return product == Product.WILDFLY ? ARTEMIS : LIBERTY_ENGINE;
    }

    String label() {
        return label;
    }

    /** Returns the id of its resource adapter. */
    String adapter() {
        return adapter;
    }

    /** Returns the name of its copy of the application. */
    String application() {
        return "on-" + label;
    }

    /** Returns the JNDI name of its connection factory. */
    String factory(Product product) {
        return root(product) + "factories/" + label;
    }

    /** Returns the JNDI name of one of its destinations. */
    String destination(Product product, String name) {
        return root(product) + "destinations/" + label + "/" + name;
    }

    private static String root(Product product) {
        return product == Product.WILDFLY ? "java:/" : "";
    }
}
