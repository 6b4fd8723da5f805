package io.mpreg.bench.pubsub;

import io.mpreg.bench.report.Series;
import java.util.Map;

/**
 * A measured broker and its results.
 *
 * @param name the name in the results
 * @param flow the load generator
 * @param settings settings specific to this broker
 * @param rates deliveries per second in each round
 */
record TopicSubject(String name, Flow flow, Map<String, Object> settings, Series rates) {}
