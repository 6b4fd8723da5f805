package io.mpreg.api.rpc;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One version of a registered function.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param name the function's name
 * @param functionId its id, one-to-one with the name
 * @param version the version as it was registered
 * @param resources the resources of its providers
 * @param tags keywords for finding the function
 * @param idempotent whether running it twice is harmless
 * @param description a readable description
 * @param parameters the description of each parameter, by name and in order
 * @param result the description of the result
 * @param nodes the nodes that provide it
 * @since 0.1
 */
public record FunctionInfo(
        String name,
        String functionId,
        String version,
        Set<String> resources,
        Set<String> tags,
        boolean idempotent,
        String description,
        Map<String, String> parameters,
        String result,
        List<String> nodes) {

    public FunctionInfo {
        resources = Set.copyOf(resources);
        tags = Set.copyOf(tags);
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
        nodes = List.copyOf(nodes);
    }
}
