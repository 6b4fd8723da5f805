/**
 * The servlet of REST and of the Prometheus scrape. It only translates between HTTP and the node's
 * port. Start at {@link io.mpreg.web.rest.RestServlet}.
 */
@NullMarked
package io.mpreg.web.rest;

import org.jspecify.annotations.NullMarked;
