package io.mpreg.api.cdi.cache;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Value;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.codec.mapping.Differences;
import io.mpreg.api.codec.mapping.MappingRules;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.wire.text.LogText;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The stored forms of cached results. Each is decoded once before it is stored, to see whether a
 * hit would give its caller what the method has returned. An application's own codec is trusted.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ResultForms {

    private static final System.Logger LOG = System.getLogger(ResultForms.class.getName());

    private final Supplier<Application> application;
    private final Supplier<Optional<MappingRules>> rules;

    /** The methods that have had their warning. */
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    ResultForms(Supplier<Application> application, Supplier<Optional<MappingRules>> rules) {
        this.application = application;
        this.rules = rules;
    }

    /**
     * Encodes a result; empty if it is not to be cached, because a hit would change it.
     *
     * @throws MpregException if it cannot be encoded
     */
    Optional<Value> of(CachedMethod cached, @Nullable Object result) {
        Application own = application.get();
        Value form = new Value(own.codec().encode(result), own.codec());
        boolean strict = own.settings().edition().has(EditionOption.STRICT_CHECKS);
        if (!strict && warned.contains(cached.place())) {
            return Optional.of(form);
        }
        Optional<String> change = rules.get().flatMap(known -> change(known, cached, result, form));
        if (change.isPresent() && warned.add(cached.place())) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: @MpregCached on {1}: a hit {2} differ from the method''s result ({3}){4}; return records with exact types, and sets and maps without a comparator",
                    ErrorCode.CONVERSION.id(),
                    cached.place(),
                    strict ? "would" : "will",
                    LogText.message(change.get()),
                    strict ? ", so such results are not cached" : "");
        }
        return strict && change.isPresent() ? Optional.empty() : Optional.of(form);
    }

    private static Optional<String> change(
            MappingRules rules, CachedMethod cached, @Nullable Object result, Value form) {
        try {
            return new Differences(rules).first(result, form.as(cached.type()));
        } catch (MpregException unreadable) {
            // The first hit reports that, and runs the method.
            return Optional.empty();
        }
    }
}
