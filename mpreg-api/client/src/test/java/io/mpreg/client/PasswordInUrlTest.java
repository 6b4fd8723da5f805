package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregRequestException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A password in a URL authenticates the client and appears in no text. */
class PasswordInUrlTest {
    @Test
    void movesToTheCredentials() {
        RemoteOptions options = RemoteOptions.to("ws://ann:se%40cret@my_host:1/ws");
        assertThat(options.urls()).hasToString("[ws://my_host:1/ws]");
        assertThat(options.credentials().orElseThrow().header())
                .isEqualTo(Credentials.basic("ann", () -> "se@cret").header());
    }

    @Test
    void isNotQuotedInErrors() {
        for (String url :
                List.of(
                        "http://ann:secret@h",
                        "ws://ann:secret x@h",
                        "ws://ann:secret/x@h",
                        "ann:secret@h")) {
            assertThatThrownBy(() -> RemoteOptions.to(url))
                    .isInstanceOf(MpregRequestException.class)
                    .hasMessageNotContaining("secret");
        }
    }
}
