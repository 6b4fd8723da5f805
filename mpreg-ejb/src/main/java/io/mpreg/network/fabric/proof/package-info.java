/**
 * Proof of membership by shared secret or certificate. The handshake between two nodes uses it in
 * both directions. Start at {@link io.mpreg.network.fabric.proof.MemberCredentials}.
 */
@NullMarked
package io.mpreg.network.fabric.proof;

import org.jspecify.annotations.NullMarked;
