package io.mpreg.api.rpc;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The name and options of a function to register.
 *
 * <pre>{@code
 * FunctionSpec spec = FunctionSpec.named("prices.total").version("1.2").idempotent(true);
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param name the function's name: segments of the topic grammar joined by dots
 * @param functionId its id, one-to-one with the name; the name itself unless given
 * @param version {@code 1}, {@code 1.2} or {@code v1.2.3}
 * @param resources the resources of this provider
 * @param tags keywords for finding the function
 * @param idempotent whether running it twice is harmless, so that it may be retried
 * @param concurrency the maximum number of concurrent invocations; 0 for the node's default
 * @param description a readable description
 * @param parameters the description of each parameter, by name and in order
 * @param result the description of the result
 * @param cacheable the caching rules for its results; empty if they must not be cached
 * @param topics patterns of topics that call it: each message is one call at one provider, with the
 *     payload as its only argument and with the guarantee of the publication
 * @param publishTo the topic on which the result of such a call is published, unless it is null
 * @param exported whether other applications and users may call it, see {@link MpregExport}
 * @since 0.1
 */
public record FunctionSpec(
        String name,
        Optional<String> functionId,
        String version,
        Set<String> resources,
        Set<String> tags,
        boolean idempotent,
        int concurrency,
        String description,
        Map<String, String> parameters,
        String result,
        Optional<Cacheability> cacheable,
        List<String> topics,
        Optional<String> publishTo,
        boolean exported) {

    /** Creates a function that is not exported. */
    public FunctionSpec(
            String name,
            Optional<String> functionId,
            String version,
            Set<String> resources,
            Set<String> tags,
            boolean idempotent,
            int concurrency,
            String description,
            Map<String, String> parameters,
            String result,
            Optional<Cacheability> cacheable,
            List<String> topics,
            Optional<String> publishTo) {
        this(
                name,
                functionId,
                version,
                resources,
                tags,
                idempotent,
                concurrency,
                description,
                parameters,
                result,
                cacheable,
                topics,
                publishTo,
                false);
    }

    /** Creates a function that no topic calls. */
    public FunctionSpec(
            String name,
            Optional<String> functionId,
            String version,
            Set<String> resources,
            Set<String> tags,
            boolean idempotent,
            int concurrency,
            String description,
            Map<String, String> parameters,
            String result,
            Optional<Cacheability> cacheable) {
        this(
                name,
                functionId,
                version,
                resources,
                tags,
                idempotent,
                concurrency,
                description,
                parameters,
                result,
                cacheable,
                List.of(),
                Optional.empty());
    }

    /** Creates a function whose results are not cached. */
    public FunctionSpec(
            String name,
            Optional<String> functionId,
            String version,
            Set<String> resources,
            Set<String> tags,
            boolean idempotent,
            int concurrency,
            String description,
            Map<String, String> parameters,
            String result) {
        this(
                name,
                functionId,
                version,
                resources,
                tags,
                idempotent,
                concurrency,
                description,
                parameters,
                result,
                Optional.empty());
    }

    public FunctionSpec {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(functionId, "functionId");
        Objects.requireNonNull(version, "version");
        resources = Set.copyOf(resources);
        tags = Set.copyOf(tags);
        Objects.requireNonNull(description, "description");
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
        Objects.requireNonNull(result, "result");
        Objects.requireNonNull(cacheable, "cacheable");
        topics = List.copyOf(topics);
        Objects.requireNonNull(publishTo, "publishTo");
    }

    /** Creates a function of version 1 with default settings. */
    public static FunctionSpec named(String name) {
        return new FunctionSpec(
                name, Optional.empty(), "1", Set.of(), Set.of(), false, 0, "", Map.of(), "");
    }

    /** Returns a copy with an explicit function id. */
    public FunctionSpec functionId(String id) {
        return with(next -> next.functionId = Optional.of(id));
    }

    /** Returns a copy with another version. */
    public FunctionSpec version(String value) {
        return with(next -> next.version = value);
    }

    /** Returns a copy with these provider resources. */
    public FunctionSpec resources(String... held) {
        return with(next -> next.resources = Set.of(held));
    }

    /** Returns a copy with keywords for finding the function. */
    public FunctionSpec tags(String... words) {
        return with(next -> next.tags = Set.of(words));
    }

    /** Returns a copy that allows or forbids a retry when a provider is lost. */
    public FunctionSpec idempotent(boolean harmless) {
        return with(next -> next.idempotent = harmless);
    }

    /**
     * Returns a copy with a limit on concurrent invocations. Further invocations wait, and are
     * refused if too many wait.
     */
    public FunctionSpec concurrency(int invocations) {
        return with(next -> next.concurrency = invocations);
    }

    /** Returns a copy with a description. */
    public FunctionSpec description(String text) {
        return with(next -> next.description = text);
    }

    /** Returns a copy with one more parameter description appended. */
    public FunctionSpec parameter(String parameter, String text) {
        Map<String, String> more = new LinkedHashMap<>(parameters);
        more.put(parameter, text);
        return with(next -> next.parameters = more);
    }

    /** Returns a copy with a description of the result. */
    public FunctionSpec result(String text) {
        return with(next -> next.result = text);
    }

    /**
     * Returns a copy whose results are cached for the given time, for requests that accept cached
     * results.
     *
     * @param words the tags that invalidate its results in the region {@link Cacheability#REGION}
     */
    public FunctionSpec cacheable(Duration timeToLive, String... words) {
        return cacheable(new Cacheability(timeToLive, Set.of(words), Set.of()));
    }

    /** Returns a copy whose results are cached for requests that accept cached results. */
    public FunctionSpec cacheable(Cacheability results) {
        return with(next -> next.cacheable = Optional.of(results));
    }

    /**
     * Returns a copy that is also called for each publication matching one of these patterns, with
     * the payload as its only argument. The providers share the publications.
     */
    public FunctionSpec topics(String... patterns) {
        return with(next -> next.topics = List.of(patterns));
    }

    /** Returns a copy that publishes the results of topic-triggered calls on the given topic. */
    public FunctionSpec publishTo(String topic) {
        return with(next -> next.publishTo = Optional.of(topic));
    }

    /**
     * Returns a copy that other applications and users may call, or may not.
     *
     * @since 0.5
     */
    public FunctionSpec exported(boolean open) {
        return with(next -> next.exported = open);
    }

    private FunctionSpec with(Consumer<Draft> change) {
        Draft next = new Draft();
        change.accept(next);
        return new FunctionSpec(
                name,
                next.functionId,
                next.version,
                next.resources,
                next.tags,
                next.idempotent,
                next.concurrency,
                next.description,
                next.parameters,
                next.result,
                next.cacheable,
                next.topics,
                next.publishTo,
                next.exported);
    }

    /** A mutable copy of the components that the copy methods change. */
    private final class Draft {
        Optional<String> functionId = functionId();
        String version = version();
        Set<String> resources = resources();
        Set<String> tags = tags();
        boolean idempotent = idempotent();
        int concurrency = concurrency();
        String description = description();
        Map<String, String> parameters = parameters();
        String result = result();
        Optional<Cacheability> cacheable = cacheable();
        List<String> topics = topics();
        Optional<String> publishTo = publishTo();
        boolean exported = exported();
    }
}
