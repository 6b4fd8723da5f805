package io.mpreg.engine.gate;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The additions to the configured permissions that administrators make while the node runs. Users
 * are named in their {@linkplain Caller#folded folded} spelling.
 *
 * @param rates the requests per second of the limited users
 * @param blocked the users who may do nothing
 */
public record StoredAccess(
        List<PermissionRule> rules, Map<String, Integer> rates, Set<String> blocked) {

    public static final StoredAccess NONE = new StoredAccess(List.of(), Map.of(), Set.of());

    public StoredAccess {
        rules = List.copyOf(rules);
        rates = Map.copyOf(rates);
        blocked = Set.copyOf(blocked);
    }
}
