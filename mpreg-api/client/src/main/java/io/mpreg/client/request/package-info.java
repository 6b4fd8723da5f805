/**
 * Requests of the remote client, their encodings and their failures. The other client packages use
 * it. Start at {@link io.mpreg.client.request.Request}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.request;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
