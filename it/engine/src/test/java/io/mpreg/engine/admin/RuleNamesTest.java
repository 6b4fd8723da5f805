package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RuleNamesTest extends RestFixture {
    private int put(String name) {
        send(
                "PUT /rules/"
                        + URLEncoder.encode(name, StandardCharsets.UTF_8)
                        + " {'text':'deny browse on wages to user:olga'}");
        return last.status();
    }

    @Test
    void theNameOfARuleMayHaveMarksOnItsLetters() {
        keys.put("mpreg.transport.secured", "true");
        start("a");
        caller = user("ada", "mpreg-admin");

        assertThat(put("वेतन")).isBetween(200, 201);
        assertThat(put("a-\u0308")).isEqualTo(400);
    }
}
