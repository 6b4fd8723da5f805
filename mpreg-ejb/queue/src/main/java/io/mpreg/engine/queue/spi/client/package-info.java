/**
 * The queue API as the node's front ends use it: the public one, with pages, batches of
 * acknowledgements and the loss of a consumer. Sessions and the REST resources use it. Start at
 * {@link io.mpreg.engine.queue.spi.client.NodeQueueClient}.
 */
@NullMarked
package io.mpreg.engine.queue.spi.client;

import org.jspecify.annotations.NullMarked;
