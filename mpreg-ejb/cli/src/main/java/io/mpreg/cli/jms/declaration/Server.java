package io.mpreg.cli.jms.declaration;

import io.mpreg.cli.jms.archive.Descriptor;

/** An application server, which reads its own binding files and ignores those of the other. */
public enum Server {
    LIBERTY("ibm-"),
    WILDFLY("jboss-");

    private final String filePrefix;

    Server(String filePrefix) {
        this.filePrefix = filePrefix;
    }

    /** Returns whether a file is a descriptor of this server's own. */
    public boolean owns(Descriptor file) {
        return file.name().contains("-INF/" + filePrefix) && !file.name().endsWith("-jms.xml");
    }

    /** Returns whether this server reads a file. */
    public boolean reads(Descriptor file) {
        return !other().owns(file);
    }

    Server other() {
        return this == LIBERTY ? WILDFLY : LIBERTY;
    }
}
