/** TLS for the TCP ports of the test servers. {@code io.mpreg.bench.server} uses it. */
@NullMarked
package io.mpreg.bench.server.tls;

import org.jspecify.annotations.NullMarked;
