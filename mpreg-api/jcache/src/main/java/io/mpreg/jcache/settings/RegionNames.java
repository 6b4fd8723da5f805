package io.mpreg.jcache.settings;

import io.mpreg.api.spi.NodeConventions;
import io.mpreg.jcache.codec.Digests;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** The regions of caches. A name stays as it is if a region can have it; no two share a region. */
final class RegionNames {
    /** The length of a prefix that leaves room for a digest. */
    static final int MAX_PREFIX = 80;

    private static final int MAX_START = 83;
    private static final HexFormat ESCAPE = HexFormat.of().withPrefix("%").withUpperCase();

    private RegionNames() {}

    static String of(String prefix, String cache) {
        if (cache.indexOf('%') < 0
                && !cache.isEmpty()
                && NodeConventions.isRegion(prefix + cache)) {
            return prefix + cache;
        }
        StringBuilder escaped = new StringBuilder(prefix);
        cache.codePoints()
                .mapToObj(Character::toString)
                .forEach(
                        sign ->
                                escaped.append(
                                        !sign.equals("%") && NodeConventions.isRegion(sign)
                                                ? sign
                                                : ESCAPE.formatHex(
                                                        sign.getBytes(StandardCharsets.UTF_8))));
        String name = escaped.toString();
        if (!cache.isEmpty()
                && NodeConventions.isRegion(name)
                && StandardCharsets.UTF_8.newEncoder().canEncode(cache)) {
            return name;
        }
        int kept = Math.min(name.codePointCount(0, name.length()), MAX_START);
        return name.substring(0, name.offsetByCodePoints(0, kept)) + "%%" + Digests.of(cache);
    }
}
