package io.mpreg.engine.queue.spi;

import java.util.Optional;

/**
 * The part of a subscription that only the queue of a function has.
 *
 * @param resultTopic the topic for results of the newest provider with patterns
 * @param perUser the most calls of one authenticated publisher
 */
public record FunctionTerms(Optional<String> resultTopic, int perUser) {}
