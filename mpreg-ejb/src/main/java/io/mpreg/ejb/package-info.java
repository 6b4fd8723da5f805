/**
 * The singleton beans that host a node. The server starts them in this order, by their
 * {@code @DependsOn}, and stops them in reverse:
 *
 * <ol>
 *   <li>{@link ServicesBean}: configuration, threads, memory, monitor, registry
 *   <li>{@link RouterBean}: the router
 *   <li>{@link CacheBean}: the cache
 *   <li>{@link QueueBean}: the queues
 *   <li>{@link TopicBean}: the topics
 *   <li>{@link CallBean}: RPC
 *   <li>{@link NodeBean}: the systems as one node, in its cluster
 *   <li>{@link AdminBean}: REST, metrics, telemetry, health
 *   <li>{@link TransportBean}: the ways in for clients, applications and other nodes
 * </ol>
 *
 * <p>Each bean opens and closes plain objects of {@code io.mpreg.engine}, which refer to each other
 * directly: no message passes a proxy, a lock or a transaction of the container. An application
 * that has MPREG in its own EAR can inject the systems. The subpackages hold the CDI beans that the
 * web module and MicroProfile use.
 *
 * <p>A bean that others call is {@code @PermitAll}, because WildFly refuses methods without a
 * permission.
 */
@NullMarked
package io.mpreg.ejb;

import org.jspecify.annotations.NullMarked;
