package io.mpreg.it.lint;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A class loader for the compiler's plugins that keeps their classes from one compilation to the
 * next. By itself javac loads Error Prone anew each time, so the JVM interprets and optimises it
 * again for every module.
 *
 * <p>javac takes this class by its option {@code -XDprocloader} if it is on the boot class path,
 * and uses its own loader otherwise. It is not {@code Closeable}, because javac would close it.
 */
public final class SharedPluginLoader extends ClassLoader {

    private static final Map<String, ClassLoader> BY_PATH = new ConcurrentHashMap<>();

    /** Creates the loader of one compilation; called by javac. */
    public SharedPluginLoader(URL[] path, ClassLoader compiler) {
        super(
                BY_PATH.computeIfAbsent(
                        Arrays.toString(path), any -> new URLClassLoader(path, compiler)));
    }
}
