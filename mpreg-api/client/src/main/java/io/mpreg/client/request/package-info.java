/**
 * Requests of the remote client, their encodings and their failures. The other client packages use
 * it. Start at {@link io.mpreg.client.request.Request}.
 */
@NullMarked
package io.mpreg.client.request;

import org.jspecify.annotations.NullMarked;
