package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.rpc.provider.FunctionOffer;
import io.mpreg.wire.form.Form;
import java.util.List;
import java.util.Optional;

/**
 * A provider as the catalog holds it, in JSON. Its topics and caching rules stay on its own node.
 * Clusters exchange it too, so its fields must not change.
 *
 * @param owner the name of its owner; empty for none
 * @param mayShare whether the owner may provide the functions of other owners
 * @param claim the first registration of the name that its node knew; an older claim sorts first
 */
record FunctionEntry(FunctionOffer offer, String owner, boolean mayShare, String claim) {
    private static final Form<FunctionOffer> FUNCTION =
            Form.builder(FunctionSpec.class)
                    .rename("name", "function")
                    .required("name", "version")
                    .constant("concurrency", 0)
                    .constant("cacheable", Optional.empty())
                    .constant("topics", List.of())
                    .constant("publishTo", Optional.empty())
                    .build()
                    .convert(
                            FunctionOffer::of,
                            offer -> offer.spec().functionId(offer.functionId()));

    private static final Form<FunctionEntry> FORM =
            Form.builder(FunctionEntry.class).inline("offer", FUNCTION).build();

    byte[] write() {
        return FORM.toBytes(this);
    }

    static FunctionEntry read(byte[] value) {
        return FORM.fromBytes(value);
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
