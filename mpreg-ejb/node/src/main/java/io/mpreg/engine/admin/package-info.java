/**
 * The REST API and the Prometheus scrape, free of any web framework. The web module passes requests
 * in; the console and the command line are its clients. Start at {@link
 * io.mpreg.engine.admin.Administration}.
 */
@NullMarked
package io.mpreg.engine.admin;

import org.jspecify.annotations.NullMarked;
