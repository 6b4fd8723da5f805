package io.mpreg.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.wire.DurationText;
import io.mpreg.wire.json.SavedJson;
import io.mpreg.wire.name.SettingName;
import io.mpreg.wire.text.MalformedTextException;
import io.mpreg.wire.text.SavedText;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rewrites a retention such as {@code 6M}, which a node refuses because it may mean months, as the
 * minutes that it meant in 0.3.0.
 */
final class MinuteRetentions {
    private static final Pattern STRING = Pattern.compile("(?<!\\\\)\" *[\\d.]+ *M *\"");

    private MinuteRetentions() {}

    /** Returns the value of a queue's setting. */
    static Object inSetting(String name, Object value) {
        return SettingName.find(name, List.of("retainMs")).isPresent()
                        && value instanceof String text
                        && DurationText.ambiguity(text).isPresent()
                ? text.replace('M', 'm')
                : value;
    }

    /** Returns a definitions file with the same lines, and with all other values as they were. */
    static byte[] inFile(byte[] file) {
        try {
            String text = SavedText.decode(file);
            // The parser gives no offsets, so each candidate gets its own as its number. That tells
            // a retention from the same text in a payload.
            String marked = STRING.matcher(text).replaceAll(found -> '"' + mark(found) + '"');
            Set<String> retentions = retentions(SavedJson.read(marked.getBytes(UTF_8)));
            return STRING.matcher(text)
                    .replaceAll(
                            found ->
                                    retentions.contains(mark(found))
                                            ? found.group().replace('M', 'm')
                                            : found.group())
                    .getBytes(UTF_8);
        } catch (MalformedTextException | SavedJson.SyntaxException wrong) {
            // The node names the mistake and its line.
            return file;
        }
    }

    private static String mark(MatchResult found) {
        return found.start() + "M";
    }

    private static Set<String> retentions(SavedJson file) {
        return Stream.ofNullable(file.fields().get("queues"))
                .flatMap(queues -> queues.fields().values().stream())
                .flatMap(queue -> Stream.ofNullable(queue.fields().get("retainTime")))
                .map(time -> String.valueOf(time.value()))
                .collect(Collectors.toSet());
    }
}
