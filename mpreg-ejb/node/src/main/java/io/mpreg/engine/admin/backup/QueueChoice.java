package io.mpreg.engine.admin.backup;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.text.LogText;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The queues that a request names by patterns; all of them if it names none. */
record QueueChoice(List<String> patterns) {
    QueueChoice {
        patterns = patterns.stream().map(String::strip).toList();
        patterns.forEach(TopicPattern::of);
    }

    /** Returns whether the request is about the whole cluster, with its counters. */
    boolean isAll() {
        return patterns.isEmpty();
    }

    /**
     * Returns the chosen names. A pattern that chooses none is refused, since it is likely
     * misspelt.
     */
    List<String> among(List<String> names) {
        Set<String> chosen = new HashSet<>();
        for (String pattern : patterns) {
            TopicPattern parsed = TopicPattern.of(pattern);
            List<String> matches =
                    names.stream()
                            .filter(name -> name.equals(pattern) || parsed.matchesName(name))
                            .toList();
            if (matches.isEmpty()) {
                throw MpregException.of(
                        ErrorCode.NOT_FOUND, "no queue matches '" + LogText.of(pattern) + "'");
            }
            chosen.addAll(matches);
        }
        return isAll() ? names : names.stream().filter(chosen::contains).toList();
    }
}
