/**
 * Contract tests of identities, permissions and the shipped security configuration. Both servers
 * run them. Start at {@link io.mpreg.it.contract.security.IdentityIT}.
 */
@NullMarked
package io.mpreg.it.contract.security;

import org.jspecify.annotations.NullMarked;
