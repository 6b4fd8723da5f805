package io.mpreg.engine.policy;

import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The last removal of a policy's name, as the registry holds it in JSON. It is needed for
 * configured policies, which are not in the registry.
 *
 * @param incarnations the incarnations of nodes that do without a configured policy of that name
 */
record PolicyRemoval(long time, List<String> incarnations) {

    /** The kind of these definitions. Two that were made apart both count. */
    static final DefinitionKind KIND =
            new DefinitionKind(
                    "routing policy removal",
                    (present, arriving) -> of(present).and(of(arriving)).toBytes());

    private PolicyRemoval and(PolicyRemoval other) {
        return new PolicyRemoval(
                Math.max(time, other.time),
                Stream.concat(incarnations.stream(), other.incarnations.stream())
                        .distinct()
                        .toList());
    }

    byte[] toBytes() {
        return Json.write(new TreeMap<>(Map.of("time", Long.toString(time), "runs", incarnations)));
    }

    static PolicyRemoval of(Definition definition) {
        Fields object = Fields.of(Json.parse(definition.value()));
        return new PolicyRemoval(Long.parseLong(object.text("time")), object.texts("runs"));
    }
}
