package io.mpreg.engine.route;

import io.mpreg.engine.topic.TopicPattern;

/**
 * A receiver on a route.
 *
 * @param interest the receiver
 * @param pattern the matching pattern; one of them if several match
 * @param node the receiver's node
 * @param cluster the cluster of that node
 */
public record Target(Interest interest, TopicPattern pattern, String node, String cluster) {}
