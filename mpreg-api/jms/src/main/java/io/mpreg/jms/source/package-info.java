/**
 * The queues behind destinations and subscriptions: their names, their creation and their end.
 * Sessions use it to open consumers. Start at {@link io.mpreg.jms.source.Sources}.
 */
@NullMarked
package io.mpreg.jms.source;

import org.jspecify.annotations.NullMarked;
