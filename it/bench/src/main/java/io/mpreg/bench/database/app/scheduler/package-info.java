/** The shop on db-scheduler, which is packed only with that peer. */
@NullMarked
package io.mpreg.bench.database.app.scheduler;

import org.jspecify.annotations.NullMarked;
