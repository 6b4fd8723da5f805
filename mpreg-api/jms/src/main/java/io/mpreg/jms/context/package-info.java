/**
 * The simplified API, on top of connections and sessions. The connection factory creates its
 * contexts. Start at {@link io.mpreg.jms.context.MpregContext}.
 */
@NullMarked
package io.mpreg.jms.context;

import org.jspecify.annotations.NullMarked;
