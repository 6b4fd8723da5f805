package io.mpreg.bench.stream;

import java.util.List;
import java.util.Map;

/**
 * A stream of MPREG and the peers that do the same work. Subjects are named as in {@link
 * StreamSubjects}.
 *
 * @param prefix the start of the names of its metrics
 * @param targets the ratio that MPREG aims at, for each peer
 */
record StreamComparison(String prefix, String mpreg, Map<String, Double> targets) {

    /** Forced writes stand beside forced ones, and unforced beside unforced. */
    static final List<StreamComparison> APPEND =
            List.of(
                    new StreamComparison(
                            "", "mpreg", Map.of("kafka-forced", 1.1, "nats-forced", 1.0)),
                    new StreamComparison(
                            "unforced_",
                            "mpreg-unforced",
                            Map.of("kafka", 0.6, "nats", 1.0, "rabbitmq", 1.0)));

    static final List<StreamComparison> BY_GROUP =
            List.of(
                    new StreamComparison(
                            "",
                            "mpreg",
                            Map.of("kafka", 0.7, "kafka-share", 1.5, "nats", 1.0, "rabbitmq", 1.0)),
                    new StreamComparison("tcp_", "mpreg-tcp", Map.of("kafka", 1.0, "nats", 1.0)),
                    new StreamComparison("keyed_", "mpreg-keyed", Map.of("kafka-keyed", 0.5)));

    static final List<StreamComparison> BY_PAGES =
            List.of(
                    new StreamComparison(
                            "", "mpreg", Map.of("kafka", 0.8, "nats", 1.0, "rabbitmq", 1.0)));

    boolean has(String subject) {
        return mpreg.equals(subject) || targets.containsKey(subject);
    }
}
