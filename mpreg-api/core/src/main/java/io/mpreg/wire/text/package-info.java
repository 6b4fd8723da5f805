/**
 * Text as people type and save it. The node, the CDI integration and the tools read files, request
 * bodies and configuration values with these classes. Start at {@link io.mpreg.wire.text.SavedText}
 * for encodings, {@link io.mpreg.wire.text.ListText} for lists and {@link
 * io.mpreg.wire.text.SecretFile} for secrets.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.text;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
