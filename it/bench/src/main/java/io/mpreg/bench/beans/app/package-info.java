/**
 * The application of the workload {@code beans}, which runs in two servers. Each subpackage has the
 * beans for one product. Start with {@link io.mpreg.bench.beans.app.BeansServlet}.
 */
@NullMarked
package io.mpreg.bench.beans.app;

import org.jspecify.annotations.NullMarked;
