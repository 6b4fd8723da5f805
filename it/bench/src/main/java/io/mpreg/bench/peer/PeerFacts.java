package io.mpreg.bench.peer;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The facts that each result of a peer states.
 *
 * @param durability the promise that the peer makes for a message
 * @param ownProcess false if the peer runs in the process of its clients
 */
public record PeerFacts(String version, String durability, boolean ownProcess) {

    public static final String IN_MEMORY = "in memory only";

    private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)+");

    /** Returns the facts of a peer that has a process of its own and stores nothing. */
    public static PeerFacts server(String version) {
        return new PeerFacts(version, IN_MEMORY, true);
    }

    /** Returns the facts of a peer that runs in this process and stores nothing. */
    public static PeerFacts library(String version) {
        return new PeerFacts(version, IN_MEMORY, false);
    }

    /** Returns the version in the name of the jar that holds a class. */
    public static String versionOf(Class<?> type) {
        String jar = type.getProtectionDomain().getCodeSource().getLocation().getPath();
        return versionIn(jar.substring(jar.lastIndexOf('/') + 1));
    }

    static String versionIn(String text) {
        Matcher version = VERSION.matcher(text);
        return version.find() ? version.group() : "unknown";
    }

    /** Returns the settings of a result with these facts added. */
    public Map<String, Object> with(Map<String, ?> settings) {
        Map<String, Object> all = new TreeMap<>(settings);
        all.put("version", version);
        all.put("durability", durability);
        all.put("ownProcess", ownProcess);
        return all;
    }
}
