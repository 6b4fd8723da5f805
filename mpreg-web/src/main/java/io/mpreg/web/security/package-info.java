/**
 * Authentication by the container, and tickets for browsers. The web container calls it before the
 * endpoint. Start at {@link io.mpreg.web.security.AuthenticationFilter}.
 */
@NullMarked
package io.mpreg.web.security;

import org.jspecify.annotations.NullMarked;
