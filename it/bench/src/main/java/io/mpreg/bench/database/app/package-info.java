/**
 * The shop that the workload {@code database} packs into its servers. All subjects write their rows
 * through {@link io.mpreg.bench.database.app.Books}.
 */
@NullMarked
package io.mpreg.bench.database.app;

import org.jspecify.annotations.NullMarked;
