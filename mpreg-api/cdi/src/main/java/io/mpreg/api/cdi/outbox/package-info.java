/**
 * The outbox and inbox tables in an application's own database, and the relay from the outbox to
 * the node. Joined transactions use it, and only an application with an outbox loads it, so JDBC
 * may be absent. Start at {@link io.mpreg.api.cdi.outbox.JdbcOutbox}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.outbox;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
