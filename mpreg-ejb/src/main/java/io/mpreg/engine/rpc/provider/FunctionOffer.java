package io.mpreg.engine.rpc.provider;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.name.Version;
import java.util.ArrayList;
import java.util.List;

/**
 * What a provider offers: a function at one version.
 *
 * @param spec as it was registered
 * @param functionId the function's id
 * @param version its version
 */
public record FunctionOffer(FunctionSpec spec, String functionId, Version version) {

    /** Reads and checks a registration. */
    public static FunctionOffer of(FunctionSpec spec) {
        TopicName.of(spec.name());
        String id = spec.functionId().orElse(spec.name());
        if (id.isBlank()) {
            throw MpregRequestException.field("functionId", "it is empty");
        }
        if (spec.concurrency() < 0) {
            throw MpregRequestException.field(
                    "concurrency", "it must not be negative, was " + spec.concurrency());
        }
        checkTopics(spec);
        return new FunctionOffer(spec, id, Version.parse("version", spec.version()));
    }

    private static void checkTopics(FunctionSpec spec) {
        List<TopicPattern> patterns = new ArrayList<>();
        for (String pattern : spec.topics()) {
            in("topics", () -> patterns.add(TopicPattern.of(pattern)));
        }
        if (spec.publishTo().isEmpty()) {
            return;
        }
        if (patterns.isEmpty()) {
            throw MpregRequestException.field(
                    "publishTo", "only what topics have called is published; give topics as well");
        }
        in(
                "publishTo",
                () -> {
                    TopicName topic = TopicName.of(spec.publishTo().get());
                    if (topic.isControl()) {
                        throw MpregRequestException.field(
                                "publishTo", "only the node publishes below 'mpreg.'");
                    }
                    for (TopicPattern pattern : patterns) {
                        if (pattern.matches(topic)) {
                            throw MpregRequestException.field(
                                    "publishTo",
                                    "its own result would call it again: '"
                                            + pattern
                                            + "' matches '"
                                            + topic
                                            + "'");
                        }
                    }
                });
    }

    private static void in(String field, Runnable check) {
        try {
            check.run();
        } catch (MpregRequestException e) {
            Object reason = e.details().get("reason");
            throw MpregRequestException.field(
                    field, String.valueOf(reason == null ? e.getMessage() : reason));
        }
    }

    public String name() {
        return spec.name();
    }

    /** Where a provider of this is filed in the router. */
    TopicPattern pattern() {
        return TopicPattern.of(spec.name());
    }

    FunctionInfo info(List<String> nodes) {
        return new FunctionInfo(
                spec.name(),
                functionId,
                spec.version(),
                spec.resources(),
                spec.tags(),
                spec.idempotent(),
                spec.description(),
                spec.parameters(),
                spec.result(),
                nodes);
    }

    /** Returns the key of an invocation's result in the result cache. */
    public ResultCache.Key cacheKey(Invocation invocation) {
        return new ResultCache.Key(
                name(),
                version.major() + "-" + version.minor() + "-" + version.patch(),
                invocation.args(),
                invocation.kwargs());
    }
}
