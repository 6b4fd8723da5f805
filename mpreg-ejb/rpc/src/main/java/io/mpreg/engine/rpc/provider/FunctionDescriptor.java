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
 * A function at one version, as a provider offers it.
 *
 * @param spec the registered specification
 * @param functionId the function's id
 * @param version the parsed version
 */
public record FunctionDescriptor(FunctionSpec spec, String functionId, Version version) {

    /** Validates a specification. */
    public static FunctionDescriptor of(FunctionSpec spec) {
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
        return new FunctionDescriptor(spec, id, Version.parse("version", spec.version()));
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
                    "publishTo",
                    "only results of topic-triggered calls are published; set topics too");
        }
        in(
                "publishTo",
                () -> {
                    TopicName topic = TopicName.of(spec.publishTo().get());
                    if (topic.isControl()) {
                        throw MpregRequestException.field(
                                "publishTo", "only the node publishes below 'mpreg.'");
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

    /** Returns the pattern under which the provider is registered in the router. */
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
                invocation.kwargs(),
                invocation.headers().carried());
    }
}
