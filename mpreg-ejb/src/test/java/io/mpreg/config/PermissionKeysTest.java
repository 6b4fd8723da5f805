package io.mpreg.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.PermissionRule;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PermissionKeysTest {
    private static final String RULE = "mpreg.security.rule.";
    private static final String SECURED = "mpreg.transport.secured";

    private static NodeConfiguration read(Map<String, String> keys) {
        return NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key)), keys.keySet());
    }

    private static AccessSettings access(Map<String, String> keys) {
        return read(keys).node().gate().access();
    }

    @Test
    void rulesAreReadAsPeopleTypeThem() {
        PermissionRule rule =
                access(
                                Map.of(
                                        "mpreg.security.roles",
                                        "Sales Team, x",
                                        RULE + "a",
                                        " Allow PUBLISH,cache_read\n ON a.* , to for User:\"Lee, Ann\" role:Viewer role:\"Sales Team\" except app=shop"))
                        .rules()
                        .get(0);
        assertThat(rule.actions()).containsExactly(Action.PUBLISH, Action.CACHE_READ);
        assertThat(rule.patterns()).hasToString("[a.*, to]");
        assertThat(rule.subjects())
                .hasToString("[user:Lee, Ann, role:mpreg-viewer, role:Sales Team]");
        assertThat(rule.exceptions()).hasToString("[application:shop]");
    }

    @Test
    void anEnvironmentVariableIsOneRule() {
        String text = "deny all on # to anonymous";
        Map<String, String> keys =
                Map.of(
                        "MPREG_SECURITY_RULE_A",
                        text,
                        "MPREG_SECURITY_RULE_NO_HR",
                        text,
                        RULE + "no.hr",
                        text);
        assertThat(access(keys).rules())
                .extracting(PermissionRule::name)
                .containsExactly("a", "no.hr");
        assertThat(read(keys).unknown(keys.keySet())).isEmpty();
    }

    @Test
    void theStartIsRefusedWithAllThatIsWrong() {
        Map<String, String> keys =
                Map.of(
                        RULE + "a",
                        "permit fly on a..b c* to role:boss ann user:*",
                        RULE + "b",
                        "",
                        RULE + "c",
                        "allow call on a.# except a.b to everyone",
                        "mpreg.security.rules",
                        "x",
                        "mpreg.security.public-page.call",
                        "f#",
                        "mpreg.security.public-page.members",
                        "app:x",
                        "mpreg.security.user-share",
                        "0");
        assertThatThrownBy(() -> read(keys))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContainingAll(
                        "allow or deny",
                        "action 'fly'",
                        "pattern 'a..b'",
                        "pattern 'c*'",
                        "role 'boss'",
                        "subject 'ann'",
                        "subject 'user:*'",
                        "rule.b = ''",
                        "only subjects have exceptions",
                        "rules is not valid",
                        "pattern 'f#'",
                        "is no page",
                        "user-share");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "allow publish on mpreg.x to everyone",
                "allow call on hr.pay to user:ann",
                "deny call on f to anonymous",
                "deny subscribe on mpreg.queue.ข่าว.# to everyone",
                "deny monitor on orders.# to everyone",
                "deny cache-read on r:key to everyone",
                "allow call on f to role:public-page",
                "deny call on f to user:a except user:a"
            })
    void aRuleThatCanNeverMatchIsNamed(String rule) {
        assertThat(
                        read(Map.of(
                                        SECURED,
                                        "true",
                                        RULE + "hr",
                                        "deny all on hr.# to everyone",
                                        RULE + "idle",
                                        rule))
                                .notices())
                .singleElement()
                .asString()
                .startsWith(RULE + "idle can never match");
    }

    @Test
    void theStartLineSaysToWhomTheNodeIsOpen() {
        assertThat(access(Map.of()).summary())
                .contains("open: anyone who can connect may do everything");
        assertThat(access(Map.of(RULE + "a", "deny send on # to anonymous")).summary())
                .contains("open", "1 rule");
        assertThat(access(Map.of("mpreg.security.public-page.members", "anonymous")).summary())
                .contains("open", "public-page");
        assertThat(access(Map.of(SECURED, "true")).summary()).contains("secured", "roles");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "allow subscribe on prices.* # only prices to everyone",
                "allow subscribe on prices.* to user:ann # for user:bob"
            })
    void aRemarkInARuleIsRefused(String rule) {
        assertThatThrownBy(() -> read(Map.of(RULE + "a", rule))).hasMessageContaining("remark");
    }

    @Test
    void semicolonsAndNoBreakSpacesSeparateSubjects() {
        assertThat(
                        access(Map.of(RULE + "a", "deny all on # to user:a;user:b\u00a0user:c"))
                                .rules()
                                .get(0)
                                .subjects())
                .hasToString("[user:a, user:b, user:c]");
    }
}
