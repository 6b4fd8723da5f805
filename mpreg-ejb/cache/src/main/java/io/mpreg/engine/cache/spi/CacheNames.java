package io.mpreg.engine.cache.spi;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.wire.cache.EntryOrigin;
import io.mpreg.wire.name.NameGrammar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Validation of region names, keys, tags and put options. */
public final class CacheNames {

    static final int MAX_KEY = 512;
    static final int MAX_TAG = 256;
    static final int MAX_TAGS = 64;
    static final int MAX_INPUTS = 256;

    private CacheNames() {}

    public static String region(String name) {
        NameGrammar.checkRegion(name);
        return name;
    }

    public static String key(String key) {
        return key("key", key);
    }

    /** Checks a key, and names a field in the error. */
    public static String key(String field, String key) {
        if (key.isEmpty() || key.length() > MAX_KEY) {
            throw MpregRequestException.field(
                    field, "it has " + key.length() + " characters; it must have 1 to " + MAX_KEY);
        }
        return key;
    }

    public static String tag(String tag) {
        if (tag.isEmpty() || tag.length() > MAX_TAG) {
            throw MpregRequestException.field(
                    "tag", "it has " + tag.length() + " characters; it must have 1 to " + MAX_TAG);
        }
        return tag;
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut: an equal instance takes the general path
    public static void options(PutOptions options) {
        if (options == PutOptions.NONE) {
            return;
        }
        int tags = options.tags().size() - (EntryOrigin.in(options.tags()).isEmpty() ? 0 : 1);
        if (tags > MAX_TAGS) {
            throw MpregRequestException.field(
                    "tags", "there are " + tags + "; the limit is " + MAX_TAGS);
        }
        options.tags().forEach(CacheNames::tag);
        if (options.dependsOn().size() > MAX_INPUTS) {
            throw MpregRequestException.field(
                    "dependsOn",
                    "there are " + options.dependsOn().size() + "; the limit is " + MAX_INPUTS);
        }
        if (options.dependsOn().stream().anyMatch(GuardedRegions::isGuarded)) {
            throw MpregRequestException.field(
                    "dependsOn",
                    "it names a guarded region, whose keys can be inputs only within it; give the key alone");
        }
        if (options.timeToLive().filter(Duration::isNegative).isPresent()) {
            throw MpregRequestException.field("timeToLive", "it is negative");
        }
        if (options.weight().orElse(0) < 0) {
            throw MpregRequestException.field("weight", "it is negative");
        }
        if (!Double.isFinite(options.quality())) {
            throw MpregRequestException.field("quality", "it is not a finite number");
        }
        if (options.cost().isNegative()) {
            throw MpregRequestException.field("cost", "it is negative");
        }
    }

    /**
     * Returns the keys that a dependency can mean: a key of the same region and, if it has a colon,
     * {@code region:key}. Both count, because dropping too much is safe and dropping too little is
     * not.
     */
    public static List<KeyRef> inputs(String region, String text) {
        List<KeyRef> refs = new ArrayList<>(2);
        int colon = text.indexOf(':');
        if (colon > 0
                && colon < text.length() - 1
                && NameGrammar.isRegion(text.substring(0, colon))
                && !GuardedRegions.isGuarded(text)) {
            refs.add(
                    new KeyRef(
                            text.substring(0, colon), key("dependsOn", text.substring(colon + 1))));
        }
        if (refs.isEmpty() || text.length() <= MAX_KEY) {
            refs.add(new KeyRef(region, key("dependsOn", text)));
        }
        return refs;
    }

    public static Set<KeyRef> inputs(String region, Set<String> texts) {
        if (texts.isEmpty()) {
            return Set.of();
        }
        Set<KeyRef> refs = new HashSet<>();
        texts.forEach(text -> refs.addAll(inputs(region, text)));
        return Set.copyOf(refs);
    }

    /** Returns the texts from which {@link #inputs(String, Set)} made these inputs. */
    public static Set<String> dependsOn(String region, Set<KeyRef> inputs) {
        Set<String> texts = new TreeSet<>();
        inputs.forEach(
                input -> texts.add(input.region().equals(region) ? input.key() : input.toString()));
        return texts;
    }
}
