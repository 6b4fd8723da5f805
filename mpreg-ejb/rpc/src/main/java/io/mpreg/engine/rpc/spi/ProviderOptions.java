package io.mpreg.engine.rpc.spi;

import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.FunctionSpec;

/**
 * The options of a provider that its edition chooses.
 *
 * @param longRetries whether a guaranteed message is tried again if its call fails
 * @param isPrivate whether a secured node keeps the function for its own application
 */
public record ProviderOptions(boolean longRetries, boolean isPrivate) {
    /** Returns the options of a function of this process. */
    public static ProviderOptions of(FunctionSpec spec, Edition edition) {
        return new ProviderOptions(
                edition.has(EditionOption.LONG_RETRIES),
                edition.has(EditionOption.PRIVATE_FUNCTIONS) && !spec.exported());
    }
}
