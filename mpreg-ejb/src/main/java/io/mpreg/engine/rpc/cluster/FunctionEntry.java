package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.rpc.provider.FunctionOffer;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A provider as the catalog holds it, in JSON. Its topics and caching rules stay on its own node.
 *
 * @param owner the name of its owner; empty for none
 * @param mayShare whether the owner may provide the functions of other owners
 * @param claim the first registration of the name that its node knew; an older claim sorts first
 */
record FunctionEntry(FunctionOffer offer, String owner, boolean mayShare, String claim) {
    byte[] write() {
        FunctionSpec spec = offer.spec();
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("function", spec.name());
        object.put("functionId", offer.functionId());
        object.put("version", spec.version());
        object.put("resources", spec.resources().stream().sorted().toList());
        object.put("tags", spec.tags().stream().sorted().toList());
        object.put("idempotent", spec.idempotent());
        object.put("description", spec.description());
        object.put("parameters", spec.parameters());
        object.put("result", spec.result());
        object.put("owner", owner);
        object.put("mayShare", mayShare);
        object.put("claim", claim);
        return Json.write(object);
    }

    static FunctionEntry read(byte[] value) {
        Fields object = Fields.of(Json.parse(value));
        FunctionSpec spec =
                new FunctionSpec(
                        object.text("function"),
                        object.optionalText("functionId"),
                        object.text("version"),
                        Set.copyOf(object.texts("resources")),
                        Set.copyOf(object.texts("tags")),
                        object.flag("idempotent"),
                        0,
                        object.text("description"),
                        object.object("parameters").texts(),
                        object.text("result"),
                        Optional.empty(),
                        List.of(),
                        Optional.empty());
        return new FunctionEntry(
                FunctionOffer.of(spec),
                object.text("owner"),
                object.flag("mayShare"),
                object.text("claim"));
    }

    /**
     * Returns the reason why this provider would have been refused if its node had known the holder
     * of the name.
     */
    Optional<String> conflictWith(FunctionEntry holder) {
        if (!offer.functionId().equals(holder.offer.functionId())) {
            return Optional.of(
                    "the name was registered earlier with the id '"
                            + holder.offer.functionId()
                            + "', not '"
                            + offer.functionId()
                            + "'");
        }
        return mayShare
                        || claim.equals(holder.claim)
                        || holder.owner.isEmpty()
                        || owner.equals(holder.owner)
                ? Optional.empty()
                : Optional.of("somebody else registered the name earlier");
    }

    /** Returns whether this entry, as the holder, decides all conflicts as another one does. */
    boolean holdsLike(FunctionEntry other) {
        return claim.equals(other.claim) && owner.equals(other.owner);
    }
}
