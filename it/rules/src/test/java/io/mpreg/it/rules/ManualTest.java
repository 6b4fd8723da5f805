package io.mpreg.it.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual refers only to classes that exist. */
class ManualTest {

    @Test
    void everyClassInTheInternalsExists() {
        // HTTP headers and classes of Open Liberty.
        Set<String> known =
                new HashSet<>(Set.of("Host", "Upgrade", "WsocConnLink", "ServerEndpointControl"));
        for (String source : Repository.files("\\.java$")) {
            known.addAll(find("(?:class |interface |enum |record |new |[.@(])([A-Z]\\w+)", source));
        }
        List<String> unknown = new ArrayList<>();
        for (String page : Repository.files("^docs/internals/.*md$")) {
            find("`(?:[a-z]+\\.)*([A-Z][a-z]\\w+)[`.]", page).stream()
                    .filter(name -> !known.contains(name))
                    .forEach(name -> unknown.add(page + ": " + name));
        }
        assertThat(unknown).isEmpty();
    }

    private static List<String> find(String regex, String file) {
        return Pattern.compile(regex)
                .matcher(Repository.text(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
