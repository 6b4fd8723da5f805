/**
 * The retained logs of streams: numbered records in files that go by age or size. The stores of the
 * queues copy their durable messages into them. Start at {@link
 * io.mpreg.engine.journal.stream.StreamLog}.
 */
@NullMarked
package io.mpreg.engine.journal.stream;

import org.jspecify.annotations.NullMarked;
