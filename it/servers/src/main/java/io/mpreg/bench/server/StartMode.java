package io.mpreg.bench.server;

/** The trade between a server's start time and its later speed. */
public enum StartMode {
    /** The JVM's defaults. */
    STANDARD,
    /** Classes come from an archive, and the server reaches its full speed. */
    ARCHIVED,
    /** The archive and only the first JIT compiler, for a server that runs a few seconds. */
    BRIEF
}
