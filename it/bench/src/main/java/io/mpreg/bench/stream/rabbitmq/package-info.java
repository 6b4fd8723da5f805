/** The only class that sees RabbitMQ's stream client; a loader of its own brings both together. */
@NullMarked
package io.mpreg.bench.stream.rabbitmq;

import org.jspecify.annotations.NullMarked;
