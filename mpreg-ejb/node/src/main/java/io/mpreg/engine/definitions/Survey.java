package io.mpreg.engine.definitions;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * The facts of members that pruning must respect.
 *
 * @param kept the reason why a definition stays, by its kind, a blank and its name
 * @param messages the number of messages in each queue that has an owner, in any state
 */
public record Survey(Map<String, String> kept, Map<String, Long> messages) {

    /** Returns the sum of the members' surveys. */
    public static Survey of(Collection<Survey> members) {
        Survey all = new Survey(new TreeMap<>(), new TreeMap<>());
        for (Survey member : members) {
            member.kept.forEach(all.kept::putIfAbsent);
            member.messages.forEach((queue, count) -> all.messages.merge(queue, count, Long::sum));
        }
        return all;
    }
}
