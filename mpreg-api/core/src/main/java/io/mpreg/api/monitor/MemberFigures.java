package io.mpreg.api.monitor;

import java.util.Map;

/**
 * The health and the metrics of one member.
 *
 * @param node the member's id
 * @param health its health
 * @param metrics its metrics by name
 * @since 0.2
 */
public record MemberFigures(String node, HealthReport health, Map<String, Object> metrics) {

    public MemberFigures {
        metrics = Map.copyOf(metrics);
    }
}
