package io.mpreg.client;

import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * The surroundings of an application's injected client, for an adapter that works on its behalf. It
 * is a CDI bean. Ask for it no earlier than in an observer of the application's start: a server has
 * no threads for the application before.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param threads the server's threads, in the application's context. They end with the application,
 *     so an adapter does not close them
 * @param maxRunTime the value of {@code mpreg.client.max-run-time}
 * @since 0.3
 */
@ApiStatus.Internal
public record ApplicationRuntime(ClientThreads threads, Duration maxRunTime) {}
