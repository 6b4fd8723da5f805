package io.mpreg.it.compatibility.twin.program;

/** A family of random steps around one feature, with queues, topics and beans of its own. */
public interface Scene {

    /**
     * Writes the steps. The kit runs receivers on real threads, so no step may look at something
     * that depends on their interleaving.
     */
    void write(Script script);
}
