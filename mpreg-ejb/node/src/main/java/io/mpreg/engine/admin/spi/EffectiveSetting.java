package io.mpreg.engine.admin.spi;

import java.util.regex.Pattern;

/**
 * A configuration key with the value in use, its default and its source. Secrets are masked on
 * construction.
 */
public record EffectiveSetting(String key, String value, String fallback, String source) {
    private static final String MASK = "********";
    private static final Pattern SECRET_KEY =
            Pattern.compile(
                    "(?i)(secret|password|passphrase|token|credential|authorization)(?!.*-file$)[^.]*$");
    private static final Pattern SECRET_PART =
            Pattern.compile("(?i)(?<=://)[^/\\s]*(?=@)|(?<=(password|secret|token|pwd)=)[^&;\\s]*");

    public EffectiveSetting {
        value =
                !value.isEmpty() && SECRET_KEY.matcher(key).find()
                        ? MASK
                        : SECRET_PART.matcher(value).replaceAll(MASK);
    }
}
