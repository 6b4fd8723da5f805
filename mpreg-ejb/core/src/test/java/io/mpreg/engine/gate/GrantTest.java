package io.mpreg.engine.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.name.SegmentMatcher;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GrantTest {
    private final Random random = new Random(1);

    /* "Aa" and "BB" have the same hash. */
    private String word(String... more) {
        List<String> segments = Stream.concat(Stream.of("a", "Aa", "BB"), Stream.of(more)).toList();
        return random.ints(random.nextInt(1, 5), 0, segments.size())
                .mapToObj(segments::get)
                .collect(Collectors.joining("."));
    }

    private List<TopicPattern> patterns() {
        return Stream.generate(() -> TopicPattern.of(word("*", "#")))
                .limit(random.nextInt(8))
                .toList();
    }

    @Test
    void indexAndMemoAgreeWithMatchingEachPattern() {
        for (int round = 0; round < 200; round++) {
            List<TopicPattern> allowed = patterns();
            List<TopicPattern> denied = patterns();
            Grant grant =
                    new Grant(
                            new Grant.Terms(
                                    Grant.Source.RULES,
                                    allowed,
                                    List.of(
                                            new PermissionRule(
                                                    "r", false, List.of(), denied, List.of(),
                                                    List.of()))));
            for (int i = 0; i < 200; i++) {
                String name = word("");
                Predicate<TopicPattern> matches =
                        pattern -> SegmentMatcher.matches(pattern.value(), name);
                assertThat(grant.allows(name))
                        .as("%s by %s without %s", name, allowed, denied)
                        .isEqualTo(
                                allowed.stream().anyMatch(matches)
                                        && denied.stream().noneMatch(matches));
            }
        }
    }
}
