package io.mpreg.api.cdi.method;

import jakarta.enterprise.inject.spi.Bean;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * The log line that says which methods of an application run on every node, and which once in the
 * cluster. One node shows no difference between the two. <b>Not</b> thread-safe.
 */
final class StartLine {

    /** The names shown of a role that runs on every node, which is the one that surprises. */
    private static final int EVERYWHERE_SHOWN = 8;

    private static final int ONCE_SHOWN = 3;

    private final String application;
    private final Map<MethodRole, List<String>> methods = new EnumMap<>(MethodRole.class);

    StartLine(String application) {
        this.application = application;
    }

    /** Returns a method's readable name without package, outer class and parameters. */
    static String shortName(String readable) {
        return readable.replaceFirst("^(?:.*[.$])?([^.$]+\\.[^.(]+)\\(.*", "$1");
    }

    void add(MethodRole role, Bean<?> bean, Method method) {
        add(role, bean.getBeanClass().getSimpleName() + "." + method.getName());
    }

    void add(MethodRole role, String name) {
        methods.computeIfAbsent(role, any -> new ArrayList<>()).add(name);
    }

    /** Returns the line with the first few names of each role. */
    String brief() {
        return text(EVERYWHERE_SHOWN, ONCE_SHOWN);
    }

    /** Returns the line with all names. */
    String full() {
        return text(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    private String text(int everywhereShown, int onceShown) {
        StringJoiner everywhere = new StringJoiner("; ").setEmptyValue("nothing");
        StringJoiner once = new StringJoiner("; ").setEmptyValue("nothing");
        methods.forEach(
                (role, names) -> {
                    if (role.runsOnEveryNode()) {
                        everywhere.add(list(role, names, everywhereShown));
                    } else {
                        once.add(list(role, names, onceShown));
                    }
                });
        return "application '"
                + application
                + "' runs on every node: "
                + everywhere
                + ". Once in the cluster: "
                + once
                + (methods.containsKey(MethodRole.CONSUMER)
                        ? ". A BROADCAST or QUORUM message reaches a consumer on every node"
                        : "");
    }

    private static String list(MethodRole role, List<String> names, int shown) {
        return role.noun()
                + (names.size() == 1 ? " " : "s ")
                + String.join(", ", names.stream().sorted().limit(shown).toList())
                + (names.size() > shown ? " and " + (names.size() - shown) + " more" : "");
    }
}
