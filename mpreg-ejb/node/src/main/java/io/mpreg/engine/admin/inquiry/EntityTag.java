package io.mpreg.engine.admin.inquiry;

import java.util.UUID;

/**
 * The entity tags of queues. The tag of a response is the tag of the settings and a digest of the
 * body, so it changes with the figures and still serves as the condition of a change.
 */
public final class EntityTag {

    private EntityTag() {}

    /** Returns the tag of settings. */
    public static String of(byte[] settings) {
        return "\"" + UUID.nameUUIDFromBytes(settings) + "\"";
    }

    /** Returns the tag of a response that shows the settings with the given tag. */
    public static String of(String settingsTag, byte[] body) {
        return "\"" + bare(settingsTag) + "." + UUID.nameUUIDFromBytes(body) + "\"";
    }

    /**
     * Returns whether a condition lists a tag, or one that extends it. Shells drop the quotes of a
     * tag, and compressing proxies mark it as weak.
     */
    public static boolean isListed(String tag, String condition) {
        return condition.strip().equals("*") || condition.contains(bare(tag));
    }

    private static String bare(String tag) {
        return tag.replace("\"", "");
    }
}
