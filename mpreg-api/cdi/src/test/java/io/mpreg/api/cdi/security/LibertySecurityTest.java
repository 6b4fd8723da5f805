package io.mpreg.api.cdi.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LibertySecurityTest {
    @Test
    void aGroupIsNamedWithoutItsRealmAndItsLdapPath() {
        assertThat(LibertySecurity.groupName("group:https://id/a//sales/eu", "https://id/a"))
                .isEqualTo("/sales/eu");
        assertThat(LibertySecurity.groupName("group:r/CN=clerk,OU=groups,DC=example", "r"))
                .isEqualTo("clerk");
        assertThat(LibertySecurity.groupName("group:r/a, b", "r")).isEqualTo("a, b");
    }
}
