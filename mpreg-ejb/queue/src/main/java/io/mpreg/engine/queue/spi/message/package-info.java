/**
 * The values with which operators look at single messages and repair them. The REST API reads them,
 * and the stores keep edits in {@link io.mpreg.engine.queue.spi.message.EditedContents}. Start with
 * {@link io.mpreg.engine.queue.spi.message.CopyView}.
 */
@NullMarked
package io.mpreg.engine.queue.spi.message;

import org.jspecify.annotations.NullMarked;
