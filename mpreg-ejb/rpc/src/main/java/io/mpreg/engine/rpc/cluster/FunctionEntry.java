package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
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
 * @param retries as {@code Provider.retries()}; left out if false, and so for other clusters
 * @param client as {@code Provider.isClient()}; left out likewise
 * @param privateTo as {@code Provider.privateTo()}; left out likewise
 */
record FunctionEntry(
        FunctionDescriptor descriptor,
        String owner,
        boolean mayShare,
        String claim,
        boolean retries,
        boolean client,
        String privateTo) {
    private static final Form<FunctionDescriptor> FUNCTION =
            Form.builder(FunctionSpec.class)
                    .rename("name", "function")
                    .required("name", "version")
                    .constant("concurrency", 0)
                    .constant("cacheable", Optional.empty())
                    .constant("topics", List.of())
                    .constant("publishTo", Optional.empty())
                    .constant("exported", false)
                    .build()
                    .convert(
                            FunctionDescriptor::of,
                            descriptor -> descriptor.spec().functionId(descriptor.functionId()));

    private static final Form<FunctionEntry> FORM =
            Form.builder(FunctionEntry.class)
                    .inline("descriptor", FUNCTION)
                    .omitPreset("retries")
                    .omitPreset("client")
                    .omitPreset("privateTo")
                    .build();

    FunctionEntry(FunctionDescriptor descriptor, String owner, boolean mayShare, String claim) {
        this(descriptor, owner, mayShare, claim, false, false, "");
    }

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
        if (!descriptor.functionId().equals(holder.descriptor.functionId())) {
            return Optional.of(
                    "the name was registered earlier with the id '"
                            + holder.descriptor.functionId()
                            + "', not '"
                            + descriptor.functionId()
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
