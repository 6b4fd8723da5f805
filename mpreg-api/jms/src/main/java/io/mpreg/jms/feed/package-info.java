/**
 * The way of a delivery from its queue to the application. Each session has one inbox, with a feed
 * for each consumer. Start at {@link io.mpreg.jms.feed.Inbox}.
 */
@NullMarked
package io.mpreg.jms.feed;

import org.jspecify.annotations.NullMarked;
