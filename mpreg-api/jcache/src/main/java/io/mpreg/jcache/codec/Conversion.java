package io.mpreg.jcache.codec;

/**
 * The means of conversion that the caches of a manager share.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Conversion {
    final ObjectStreams streams;
    final KeyNames names;

    /** Creates the means for the classes of a loader. */
    public Conversion(ClassLoader loader, ClassRules rules) {
        streams = new ObjectStreams(loader, rules);
        names = new KeyNames(streams);
    }
}
