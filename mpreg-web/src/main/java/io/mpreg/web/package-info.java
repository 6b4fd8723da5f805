/**
 * The error page of the web module. The web container calls it. Start at {@link
 * io.mpreg.web.ErrorServlet}.
 */
@NullMarked
package io.mpreg.web;

import org.jspecify.annotations.NullMarked;
