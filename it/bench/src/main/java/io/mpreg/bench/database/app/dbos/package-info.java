/** The sagas on DBOS, which are packed only with that peer. */
@NullMarked
package io.mpreg.bench.database.app.dbos;

import org.jspecify.annotations.NullMarked;
